import { join } from "node:path";
import { databaseChoice, type StoreChoice } from "../../runtime/backup/storeChoice";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import type { WithDatabase } from "./serviceDeclaration";

type Choose = (config: { readonly store: StoreLocation }, directory: string) => StoreChoice;

/** Returns the `storeChoice` of a service whose database is its configuration's `store`. */
export function databaseChoiceOf(declaration: WithDatabase): Choose {
  return ({ store }, directory) => databaseChoice(join(directory, declaration.store.sqlite), store);
}

/** Like {@link databaseChoiceOf}, for a service that creates its layer 2 state after it has opened its database. */
export function followerChoiceOf(declaration: WithDatabase): Choose {
  return (config, directory) => ({
    ...databaseChoiceOf(declaration)(config, directory),
    signOfUse: join(directory, declaration.name, "state"),
  });
}
