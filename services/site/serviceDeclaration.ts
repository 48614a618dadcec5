import type { Declaration } from "../../runtime/declaration";

/** Describes a process of a site that serves its metrics on a port of its own. */
export interface ServerDeclaration extends Declaration {
  /** The default port, relative to `web.port`. */
  readonly portOffset: number;
}

/** Describes a service that the supervisor runs. Its name is also its subcommand and its section in `site.yaml`. */
export interface ServiceDeclaration extends ServerDeclaration {
  /** The role of the machines that run the service. */
  readonly role: "web" | "sequencer";
  /** The route that responds with 200 while the service is working, and otherwise reports `reasons`. */
  readonly ready: "/ready" | "/health";
  /** Set for a service that executes whole batches. It gets a lower priority, so that moves do not wait for that. */
  readonly isBackground?: true;
  /** Set for a service that has to act within milliseconds. It gets a higher priority if the system allows that. */
  readonly isUrgent?: true;
  /** Set for a service that has to finish its work after SIGTERM. The other services keep running until it has. */
  readonly stopsFirst?: true;
}

/** The declaration of a service that has a database. */
export interface WithDatabase {
  readonly name: string;
  readonly store: { readonly sqlite: string };
}
