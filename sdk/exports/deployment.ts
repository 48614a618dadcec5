/**
 * Reads contract addresses from a deployment file. See `DeploymentRecord`.
 *
 * @packageDocumentation
 */
export { DeploymentRecord } from "../deploymentRecord";
export type { DeployedContract } from "../deploymentRecord";
