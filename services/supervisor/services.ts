import { BOTS_SERVICE } from "../bots/service";
import { FILES_SERVICE } from "../files/service";
import { IDENTITY_SERVICE } from "../identity/service";
import { INDEXER_SERVICE } from "../indexer/service";
import { KEEPER_SERVICE } from "../keeper/service";
import { LIVE_SERVICE } from "../live/service";
import { NOSTR_SERVICE } from "../nostr/service";
import { PUSH_SERVICE } from "../push/service";
import { SEQUENCER_SERVICE } from "../sequencer/service";
import type { Service } from "../site/service";
import { SPONSOR_SERVICE } from "../sponsor/service";
import { WEB_SERVICE } from "../web/service";

/**
 * The services of a site by name, in the order in which they start. The supervisor derives everything else from this
 * list: the sections of `site.yaml`, the subcommands, the processes, and what is backed up.
 */
export const SERVICES = {
  sequencer: SEQUENCER_SERVICE,
  sponsor: SPONSOR_SERVICE,
  keeper: KEEPER_SERVICE,
  indexer: INDEXER_SERVICE,
  files: FILES_SERVICE,
  nostr: NOSTR_SERVICE,
  identity: IDENTITY_SERVICE,
  push: PUSH_SERVICE,
  bots: BOTS_SERVICE,
  live: LIVE_SERVICE,
  web: WEB_SERVICE,
} as const;

export type ServiceName = keyof typeof SERVICES;

/** The resolved configuration of each service. */
export type ServiceConfigs = { readonly [Name in ServiceName]: ReturnType<(typeof SERVICES)[Name]["resolve"]> };

/** The services, for code that treats all of them alike. */
export const SERVICE_LIST: readonly Service[] = Object.values(SERVICES);
