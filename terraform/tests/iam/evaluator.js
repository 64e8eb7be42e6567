import { runSimulation } from '@cloud-copilot/iam-simulate';
import { ACCOUNT_ID } from './account.js';

/** Evaluates a role's permissions with iam-simulate, once for each set of policies. */
export class Evaluator {
  /** @type {Map<string, Promise<boolean>>} */
  #results = new Map();

  #account;

  /** @param {import('./account.js').Account} account */
  constructor(account) {
    this.#account = account;
  }

  /**
   * @param {string} role
   * @param {import('./permissions.js').Permission} permission
   * @returns {Promise<boolean>} rejected if a policy or the permission is invalid
   */
  allows(role, { action, resource, context }) {
    const bucket = /^arn:aws:s3:::([^/]+)/.exec(resource)?.[1];
    const simulation = {
      request: {
        principal: `arn:aws:iam::${ACCOUNT_ID}:role/${role}`,
        action,
        resource: { resource, accountId: ACCOUNT_ID },
        contextVariables: { 'aws:SecureTransport': 'true', ...context }, // the clients reach AWS itself over TLS
      },
      identityPolicies: this.#account.policiesOf(role),
      resourcePolicy: bucket && this.#account.bucketPolicy(bucket),
      serviceControlPolicies: [],
      resourceControlPolicies: [],
    };
    const key = JSON.stringify(simulation);
    const result = this.#results.get(key) ?? simulate(simulation);
    this.#results.set(key, result);
    return result;
  }
}

/** @param {import('@cloud-copilot/iam-simulate').Simulation} simulation */
async function simulate(simulation) {
  const result = await runSimulation(simulation, {});
  if (result.resultType === 'error') {
    const { action, resource } = simulation.request;
    throw new Error(`iam-simulate rejects ${action} on ${resource.resource}: ${JSON.stringify(result.errors)}`);
  }
  return result.overallResult === 'Allowed';
}
