/** moto's default account */
export const ACCOUNT_ID = '123456789012';

/** The facts that authorization depends on, taken from the successful calls that pass the proxy. */
export class Account {
  /** @type {Map<string, Map<string, object>>} by role and policy name */
  #rolePolicies = new Map();

  /** @type {Map<string, object>} */
  #bucketPolicies = new Map();

  /** @type {Map<string, string[]>} by task definition ARN */
  #taskRoles = new Map();

  /** @type {Map<string, string>} */
  #scalableTargets = new Map();

  /**
   * @param {import('./call.js').Call} call
   * @param {Buffer} response
   */
  observe({ service, operation, region, input }, response) {
    switch (`${service}:${operation}`) {
      case 'iam:PutRolePolicy': {
        const policies = this.#rolePolicies.get(input.RoleName) ?? new Map();
        this.#rolePolicies.set(input.RoleName, policies.set(input.PolicyName, JSON.parse(input.PolicyDocument)));
        break;
      }
      case 'iam:DeleteRolePolicy':
        this.#rolePolicies.get(input.RoleName)?.delete(input.PolicyName);
        break;
      case 's3:PUT bucket?policy':
        this.#bucketPolicies.set(input.bucket, JSON.parse(input.document));
        break;
      case 's3:DELETE bucket?policy':
      case 's3:DELETE bucket':
        this.#bucketPolicies.delete(input.bucket);
        break;
      case 'ecs:RegisterTaskDefinition':
        this.#taskRoles.set(JSON.parse(response.toString()).taskDefinition.taskDefinitionArn, rolesOf(input));
        break;
      case 'application-autoscaling:DescribeScalableTargets':
        for (const target of JSON.parse(response.toString()).ScalableTargets) {
          this.#scalableTargets.set(targetKey(region, target), target.ScalableTargetARN);
        }
    }
  }

  /** @param {string} role */
  policiesOf(role) {
    return [...(this.#rolePolicies.get(role) ?? [])].map(([name, policy]) => ({ name, policy }));
  }

  /** @param {string} bucket */
  bucketPolicy(bucket) {
    return this.#bucketPolicies.get(bucket);
  }

  /** @param {string} taskDefinition */
  taskRoles(taskDefinition) {
    const roles = this.#taskRoles.get(taskDefinition);
    if (!roles) throw new Error(`the task definition ${taskDefinition} is unknown`);
    return roles;
  }

  /**
   * The ARN of the scalable target that a call names, unless the call creates it.
   *
   * @param {import('./call.js').Call} call
   */
  scalableTarget({ region, input }) {
    return this.#scalableTargets.get(targetKey(region, input));
  }
}

/**
 * @param {Record<string, any>} taskDefinition
 * @returns {string[]}
 */
export function rolesOf(taskDefinition) {
  return [taskDefinition.taskRoleArn, taskDefinition.executionRoleArn].filter(Boolean);
}

/**
 * @param {string} region
 * @param {Record<string, any>} target
 */
function targetKey(region, target) {
  return `${region} ${target.ResourceId} ${target.ScalableDimension}`;
}
