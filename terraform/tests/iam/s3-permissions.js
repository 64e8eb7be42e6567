// S3's IAM actions are not named after its operations, so a table maps them.

/** @type {Record<string, string>} */
const ACTIONS = {
  'HEAD bucket': 'ListBucket',
  'GET bucket': 'ListBucket',
  'PUT bucket': 'CreateBucket',
  'DELETE bucket': 'DeleteBucket',
  'GET bucket?versions': 'ListBucketVersions',
  'DELETE bucket?policy': 'DeleteBucketPolicy',
  'HEAD object': 'GetObject',
  'GET object': 'GetObject',
  'PUT object': 'PutObject',
  'DELETE object': 'DeleteObject',
  'GET tags': 'ListTagsForResource',
};

/**
 * A bucket's subresources. Reading one needs `Get` and this name, and changing or deleting it needs `Put`.
 *
 * @type {Record<string, string>}
 */
const SUBRESOURCES = {
  accelerate: 'AccelerateConfiguration',
  acl: 'BucketAcl',
  cors: 'BucketCORS',
  encryption: 'EncryptionConfiguration',
  lifecycle: 'LifecycleConfiguration',
  logging: 'BucketLogging',
  'object-lock': 'BucketObjectLockConfiguration',
  policy: 'BucketPolicy',
  publicAccessBlock: 'BucketPublicAccessBlock',
  replication: 'ReplicationConfiguration',
  requestPayment: 'BucketRequestPayment',
  tagging: 'BucketTagging',
  versioning: 'BucketVersioning',
  website: 'BucketWebsite',
};

/**
 * @param {import('./call.js').Call} call
 * @returns {import('./permissions.js').Permission[]}
 */
export function s3Permissions({ operation, input }) {
  const bucket = `arn:aws:s3:::${input.bucket}`;
  if (operation === 'POST bucket?delete') {
    return [...input.document.matchAll(/<Object>.*?<\/Object>/gs)].map(([object]) => ({
      action: object.includes('<VersionId>') ? 's3:DeleteObjectVersion' : 's3:DeleteObject',
      resource: `${bucket}/${/<Key>(.*)<\/Key>/s.exec(object)?.[1]}`,
    }));
  }
  const [, method, subresource] = /^(GET|PUT|DELETE) bucket\?(.*)/.exec(operation) ?? [];
  const configuration = SUBRESOURCES[subresource];
  const name = ACTIONS[operation] ?? (configuration && (method === 'GET' ? 'Get' : 'Put') + configuration);
  if (!name) throw new Error(`no rule finds the IAM action of S3's ${operation}`);
  return [{ action: `s3:${name}`, resource: input.key ? `${bucket}/${input.key}` : bucket }];
}
