/**
 * Reads contract addresses from a deployment file. See `DeploymentFile`.
 *
 * @packageDocumentation
 */
export { DeploymentFile } from "../deploymentFile";
export type { DeployedContract } from "../deploymentFile";
