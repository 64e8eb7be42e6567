import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { encode } from 'cborg';
import { ADMINISTRATOR, createProxy } from './proxy.js';

const QUEUE = 'arn:aws:sqs:eu-west-1:123456789012:shop';

/**
 * Starts the proxy before a server that accepts every call.
 *
 * @param {import('node:test').TestContext} context
 */
async function start(context) {
  /** @param {import('node:http').Server} server */
  async function listen(server) {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    context.after(() => server.close().closeAllConnections());
    return /** @type {import('node:net').AddressInfo} */ (server.address()).port;
  }

  /** @type {string[]} */
  const reports = [];
  const moto = await listen(createServer((request, response) => request.resume().on('end', () => response.end('{}'))));
  const port = await listen(createProxy(moto, (line) => reports.push(line)));

  /**
   * @param {string} caller
   * @param {string} service
   * @param {{ method?: string, path?: string, headers?: object, body?: string | Uint8Array }} request
   */
  async function call(caller, service, { method = 'POST', path = '/', headers, body }) {
    const authorization = `AWS4-HMAC-SHA256 Credential=${caller}/20270101/eu-west-1/${service}/aws4_request`;
    const url = `http://127.0.0.1:${port}${path}`;
    return (await fetch(url, { method, headers: { authorization, ...headers }, body })).status;
  }

  return {
    reports,
    call,
    /** Replaces the policy of the role `relay`. */
    grant(/** @type {object} */ statement) {
      const PolicyDocument = policy({ Effect: 'Allow', ...statement });
      const form = { Action: 'PutRolePolicy', RoleName: 'relay', PolicyName: 'only', PolicyDocument };
      return call(ADMINISTRATOR, 'iam', { body: new URLSearchParams(form).toString() });
    },
    json(/** @type {string} */ service, /** @type {string} */ operation, /** @type {object} */ input) {
      return call('relay', service, { headers: { 'x-amz-target': `Any.${operation}` }, body: JSON.stringify(input) });
    },
  };
}

/** @param {object} statement */
function policy(statement) {
  return JSON.stringify({ Version: '2012-10-17', Statement: [statement] });
}

test('refuses and reports a call after its action is removed', async (context) => {
  const aws = await start(context);
  const send = () => aws.json('sqs', 'SendMessageBatch', { QueueUrl: 'http://127.0.0.1/123456789012/shop' });

  await aws.grant({ Action: ['sqs:ReceiveMessage', 'sqs:SendMessage'], Resource: QUEUE });
  assert.equal(await send(), 200);
  await aws.grant({ Action: ['sqs:ReceiveMessage'], Resource: QUEUE });
  assert.equal(await send(), 403);
  assert.deepEqual(aws.reports, [`200 relay sqs:SendMessage ${QUEUE}`, `refused relay sqs:SendMessage ${QUEUE}`]);
});

test('needs the permission on every resource of a call', async (context) => {
  const aws = await start(context);
  await aws.grant({ Action: 'dynamodb:*', Resource: 'arn:aws:dynamodb:eu-west-1:123456789012:table/shop' });

  assert.equal(await aws.json('dynamodb', 'BatchWriteItem', { RequestItems: { shop: [] } }), 200);
  assert.equal(await aws.json('dynamodb', 'BatchWriteItem', { RequestItems: { shop: [], other: [] } }), 403);
});

test('tells a PartiQL statement with partition keys from a scan', async (context) => {
  const aws = await start(context);
  const Condition = { BoolIfExists: { 'dynamodb:FullTableScan': 'false' } };
  const Resource = 'arn:aws:dynamodb:eu-west-1:123456789012:table/shop';
  await aws.grant({ Action: 'dynamodb:PartiQLSelect', Resource, Condition });
  const execute = (/** @type {string} */ Statement) => aws.json('dynamodb', 'ExecuteStatement', { Statement });

  assert.equal(await execute('SELECT * FROM "shop" WHERE pk IN [?, ?]'), 200);
  assert.equal(await execute('SELECT * FROM "shop"'), 403);
});

test('evaluates a condition on a compressed CBOR call', async (context) => {
  const aws = await start(context);
  const Condition = { StringEquals: { 'cloudwatch:namespace': 'shop' } };
  await aws.grant({ Action: 'cloudwatch:PutMetricData', Resource: '*', Condition });
  const publish = (/** @type {string} */ Namespace) =>
    aws.call('relay', 'monitoring', {
      path: '/service/Any/operation/PutMetricData',
      headers: { 'smithy-protocol': 'rpc-v2-cbor', 'content-encoding': 'gzip' },
      body: gzipSync(encode({ Namespace })),
    });

  assert.equal(await publish('shop'), 200);
  assert.equal(await publish('other'), 403);
});

test("evaluates a bucket's policy for a client that uses TLS", async (context) => {
  const aws = await start(context);
  await aws.grant({ Action: 's3:PutObject', Resource: 'arn:aws:s3:::shop/*' });
  async function putWhileDenying(/** @type {string} */ tls) {
    const Condition = { Bool: { 'aws:SecureTransport': tls } };
    const body = policy({ Effect: 'Deny', Principal: '*', Action: 's3:*', Resource: 'arn:aws:s3:::shop/*', Condition });
    await aws.call(ADMINISTRATOR, 's3', { method: 'PUT', path: '/shop?policy', body });
    return aws.call('relay', 's3', { method: 'PUT', path: '/shop/32d/a', body: 'record' });
  }

  assert.equal(await putWhileDenying('false'), 200);
  assert.equal(await putWhileDenying('true'), 403);
});

test("needs iam:PassRole for a task's role", async (context) => {
  const aws = await start(context);
  await aws.grant({ Action: 'ecs:*', Resource: '*' });
  const taskRoleArn = 'arn:aws:iam::123456789012:role/task';

  assert.equal(await aws.json('ecs', 'RegisterTaskDefinition', { family: 'shop', taskRoleArn }), 403);
  assert.deepEqual(aws.reports, [`refused relay iam:PassRole ${taskRoleArn}`]);
});

test('refuses a call that it cannot evaluate', async (context) => {
  const aws = await start(context);
  await aws.grant({ Action: '*', Resource: '*' });

  await aws.json('kms', 'Decrypt', {});
  await aws.json('sqs', 'Unknown', {});
  await aws.call('relay', 's3', { path: '/shop/a?uploads' });
  assert.deepEqual(aws.reports, [
    'refused because no rule finds the resource of kms:Decrypt',
    'refused because sqs:Unknown is not an IAM action',
    "refused because no rule finds the IAM action of S3's POST object?uploads",
  ]);
});
