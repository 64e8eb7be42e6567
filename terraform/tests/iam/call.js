// Decodes an HTTP request to AWS, in each protocol that the clients of terraform/check use.
import { gunzipSync } from 'node:zlib';
import { decode } from 'cborg';

/**
 * @typedef {object} Call
 * @property {string} caller the access key ID
 * @property {string} region
 * @property {string} service the prefix of the service's IAM actions
 * @property {string} operation for S3, the method and the subresource, such as `GET bucket?policy`
 * @property {Record<string, any>} input
 * @property {'json' | 'cbor' | 'query' | 'ec2' | 's3'} protocol
 */

const CREDENTIAL = /Credential=([^/]+)\/\d+\/([^/]+)\/([^/]+)\/aws4_request/;

/** These query parameters only narrow an S3 operation. Any other one selects a subresource. */
const S3_OPTIONS = /^(x-id|list-type|max-keys|prefix|delimiter|encoding-type|start-after|.*-(token|marker))$/;

/** CBOR's tag 1 marks a timestamp, which no permission depends on. */
const CBOR_TAGS = { 1: (/** @type {() => unknown} */ content) => content() };

/**
 * @param {Pick<import('node:http').IncomingMessage, 'method' | 'url' | 'headers'>} request
 * @param {Buffer} body
 * @returns {Call}
 */
export function decodeCall({ method, url = '/', headers }, body) {
  const credential = CREDENTIAL.exec(headers.authorization ?? '');
  if (!credential) throw new Error(`${method} ${url} is not signed`);
  const [, caller, region, signingName] = credential;
  const service = signingName === 'monitoring' ? 'cloudwatch' : signingName;
  const scope = { caller, region, service };
  const address = new URL(url.replace(/^http:\/\/[^/]+/, ''), 'http://127.0.0.1'); // S3 Control's host is not a valid one
  if (service === 's3') return { ...scope, protocol: 's3', ...decodeS3(method, address, body) };

  const content = headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body;
  if (headers['smithy-protocol'] === 'rpc-v2-cbor') {
    const operation = address.pathname.replace(/.*\//, '');
    return { ...scope, protocol: 'cbor', operation, input: decode(content, { tags: CBOR_TAGS }) };
  }
  if (headers['x-amz-target']) {
    const operation = String(headers['x-amz-target']).replace(/.*\./, '');
    return { ...scope, protocol: 'json', operation, input: JSON.parse(content.toString()) };
  }
  const input = decodeForm(content.toString());
  return { ...scope, protocol: service === 'ec2' ? 'ec2' : 'query', operation: input.Action, input };
}

/**
 * Collects `Name.member.1` and its siblings in the list `Name`, as the other protocols have it.
 *
 * @param {string} form
 */
function decodeForm(form) {
  /** @type {Record<string, any>} */
  const input = {};
  for (const [name, value] of new URLSearchParams(form)) {
    const list = /^(\w+)\.member\.\d+$/.exec(name)?.[1];
    if (list) (input[list] ??= []).push(value);
    else input[name] = value;
  }
  return input;
}

/**
 * The clients address buckets by path, because the endpoint is an IP address.
 *
 * @param {string | undefined} method
 * @param {URL} address
 * @param {Buffer} body
 */
function decodeS3(method, address, body) {
  const path = decodeURIComponent(address.pathname);
  const tagged = /^\/v20180820\/tags\/arn:aws:s3:::(.+)/.exec(path); // the S3 Control API
  if (tagged) return { operation: `${method} tags`, input: { bucket: tagged[1] } };

  const [, bucket, ...segments] = path.split('/');
  const key = segments.join('/');
  const subresources = [...address.searchParams.keys()].filter((name) => !S3_OPTIONS.test(name));
  const operation = [`${method} ${key ? 'object' : 'bucket'}`, ...subresources].join('?');
  return { operation, input: { bucket, key, document: key ? '' : body.toString() } };
}
