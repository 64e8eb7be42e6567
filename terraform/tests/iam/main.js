// node main.js MOTO_PORT: prints the proxy's URL, and then each distinct line that the proxy reports.
import { createProxy } from './proxy.js';

const printed = new Set();
const proxy = createProxy(Number(process.argv[2]), (line) => {
  if (!printed.has(line)) console.log(line);
  printed.add(line);
});
proxy.listen(0, '127.0.0.1', () => {
  const { port } = /** @type {import('node:net').AddressInfo} */ (proxy.address());
  console.log(`http://127.0.0.1:${port}`);
});
