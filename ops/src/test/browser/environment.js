import { execFile, execFileSync, spawn } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { promisify } from 'node:util';

/** The shell's settings could name a real installation. */
const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(AWS|DELAYLINE|CONSOLE)_/.test(name)));

/** A script that serves a console, and everything that it has printed. */
export class ConsoleProcess {
  output = '';

  /**
   * @param {string} script
   * @param {string[]} options
   * @param {Record<string, string>} [variables]
   */
  constructor(script, options, variables) {
    this.process = spawn(script, options, { env: { ...env, ...variables } });
    this.exited = once(this.process, 'close');
    /** @type {Promise<string>} the printed address, which contains a created token */
    this.url = new Promise((resolve, reject) => {
      for (const stream of [this.process.stdout, this.process.stderr]) {
        stream.on('data', (text) => {
          this.output += text;
          const line = /console +(http:\S+)\n/.exec(this.output);
          if (line) resolve(line[1]);
        });
      }
      this.exited.then(() => reject(new Error(`${script} ended:\n${this.output}`)));
    });
  }

  async stop() {
    this.process.kill();
    await this.exited;
  }
}

/**
 * Listens on a loopback port, and returns false if the port is in use.
 * @param {number} port
 * @param {import('node:net').Server[]} servers receives the server
 */
async function reserve(port, servers) {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch {
    return false;
  }
  servers.push(server);
  return true;
}

/**
 * Returns options for free ports. Two environments that start together could both choose the default ones.
 * The ports are below the ephemeral range, so no outgoing connection takes one before its server starts.
 */
export async function freePortOptions() {
  /** @type {import('node:net').Server[]} */
  const servers = [];
  const options = [];
  for (const service of ['kafka', 'sqs', 'dynamodb', 'console', 'http']) {
    let port;
    do {
      port = randomInt(10_000, 14_000);
      // The second replica takes the next HTTP port.
    } while (!(await reserve(port, servers)) || !(await reserve(port + 1, servers)));
    options.push(`--${service}-port=${port}`);
  }
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return options;
}

/** Kafka, the emulators, two replicas and the console, as `localstack/up` starts them. */
export class LocalEnvironment extends ConsoleProcess {
  /** @param {string[]} ports */
  constructor(ports) {
    super('../localstack/up', ['--no-demo', ...ports]);
  }

  get connectionOptions() {
    return ['--bootstrap', String(/^ +Kafka +(\S+)/m.exec(this.output)?.[1])];
  }

  /** @param {string[]} options of `localstack/send` */
  async send(...options) {
    await promisify(execFile)('../localstack/send', [...options, ...this.connectionOptions], { env }).catch(
      (failure) => {
        // The command exits with 1 after it has sent a record that will become a dead letter.
        if (!failure.stdout?.startsWith('Sent ')) throw failure;
      },
    );
  }

  /**
   * Starts a purge of the messages written since a time.
   * @param {string} topic
   * @param {string} written
   */
  startPurge(topic, written) {
    const options = [`--written-from=${written}`, '--written-to=now', '--yes', ...this.connectionOptions];
    return spawn('../localstack/launch', ['purge', topic, ...options], { env, stdio: 'ignore' });
  }

  /**
   * Stops some of this environment's own child processes for the duration of an action.
   * @param {string} commandPattern
   * @param {() => Promise<void>} action
   * @param {number} count how many of the newest matching processes to stop
   */
  async whileStopped(commandPattern, action, count = 1) {
    const found = String(execFileSync('pgrep', ['-P', String(this.process.pid), '-f', commandPattern]));
    const pids = found.trim().split('\n').slice(-count).map(Number);
    pids.forEach((pid) => process.kill(pid, 'SIGSTOP'));
    await action().finally(() => pids.forEach((pid) => process.kill(pid, 'SIGCONT')));
  }
}
