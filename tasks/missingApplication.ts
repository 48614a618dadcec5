import { APPLICATIONS, type ApplicationName } from "../deploy/applications";
import type { Session } from "./session";
import { TaskError } from "./taskError";

/** Creates the error that a task throws if its application is not in the network's deployment file. */
export function missingApplication({ network }: Pick<Session, "network">, name: ApplicationName): TaskError {
  const isHomeOnly = APPLICATIONS.some((app) => app.name === name && app.supportsRemoteChains !== true);
  return new TaskError(
    `The ${name} application is not deployed on ${network}. ` +
      `Set --network to ${isHomeOnly ? "a home chain" : "a chain"} whose APPS deployment setting includes ${name}.`,
  );
}
