// Puts IAM before moto. A call's access key ID is the name of its role, whose inline policies must allow it.
import { createServer, request as send } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { encode } from 'cborg';
import { Account } from './account.js';
import { decodeCall } from './call.js';
import { Evaluator } from './evaluator.js';
import { requiredPermissions } from './permissions.js';

/** The person who makes the first deployment. No policy of ours describes this caller, so it may do everything. */
export const ADMINISTRATOR = 'administrator';

/**
 * @typedef {import('node:http').IncomingMessage} Request
 * @typedef {{ status: number, headers: import('node:http').OutgoingHttpHeaders, body: Buffer }} Response
 */

/**
 * Reports `STATUS ROLE ACTION RESOURCE` for each permission of a forwarded call, with moto's HTTP status. It reports
 * `refused ROLE ACTION RESOURCE` for a missing permission, and `refused because REASON` for a call that it cannot
 * evaluate.
 *
 * @param {number} motoPort on loopback; every request goes there, whatever host it names
 * @param {(line: string) => void} report
 */
export function createProxy(motoPort, report) {
  const account = new Account();
  const evaluator = new Evaluator(account);

  /** @param {Request} request */
  async function answer(request, /** @type {Buffer} */ body) {
    const call = decodeCall(request, body);
    const permissions = call.caller === ADMINISTRATOR ? [] : await requiredPermissions(call, account);
    for (const permission of permissions) {
      if (!(await evaluator.allows(call.caller, permission))) {
        const { action, resource } = permission;
        report(`refused ${call.caller} ${action} ${resource}`);
        return accessDenied(call.protocol, `${call.caller} is not authorized to perform ${action} on ${resource}`);
      }
    }
    const response = await forward(motoPort, request, body);
    if (response.status < 300) account.observe(call, response.body);
    permissions.forEach(({ action, resource }) => report(`${response.status} ${call.caller} ${action} ${resource}`));
    return response;
  }

  // Without timeouts, a busy machine cannot make the proxy close a connection that a client is about to use.
  return createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 }, async (request, client) => {
    const body = await buffer(request).catch(() => null);
    if (!body) return; // the client has gone
    const response = await answer(request, body).catch((error) => {
      report(`refused because ${error.message}`);
      return { status: 400, headers: {}, body: Buffer.from(error.message) };
    });
    client.writeHead(response.status, response.headers).end(response.body);
  });
}

/**
 * @param {number} port
 * @param {Request} request
 * @param {Buffer} body
 * @returns {Promise<Response>}
 */
async function forward(port, { method, url, headers }, body) {
  const options = { host: '127.0.0.1', port, method, path: url, agent: false };
  /** @type {Request} */
  const response = await new Promise((resolve, reject) =>
    send({ ...options, headers: { ...endToEnd(headers), 'content-length': body.length } }, resolve)
      .on('error', reject)
      .end(body),
  );
  return { status: Number(response.statusCode), headers: endToEnd(response.headers), body: await buffer(response) };
}

/** @param {import('node:http').IncomingHttpHeaders} headers */
function endToEnd(headers) {
  const hopByHop = ['connection', 'expect', 'transfer-encoding'];
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !hopByHop.includes(name)));
}

/**
 * @param {import('./call.js').Call['protocol']} protocol
 * @param {string} message
 * @returns {Response}
 */
function accessDenied(protocol, message) {
  const fields = { __type: 'AccessDeniedException', message };
  const error = `<Error><Code>AccessDenied</Code><Message>${message}</Message></Error>`;
  const body = {
    json: JSON.stringify(fields),
    cbor: encode(fields),
    query: `<ErrorResponse>${error}</ErrorResponse>`,
    ec2: `<Response><Errors>${error}</Errors></Response>`,
    s3: error,
  }[protocol];
  const headers = protocol === 'cbor' ? { 'smithy-protocol': 'rpc-v2-cbor' } : {};
  return { status: 403, headers, body: Buffer.from(body) };
}
