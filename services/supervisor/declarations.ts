import { RELAYER } from "../../relayer/declaration";
import type { Declaration } from "../../runtime/declaration";
import { BOTS } from "../bots/declaration";
import { FILES } from "../files/declaration";
import { IDENTITY } from "../identity/declaration";
import { INDEXER } from "../indexer/declaration";
import { KEEPER } from "../keeper/declaration";
import { LIVE } from "../live/declaration";
import { NOSTR } from "../nostr/declaration";
import { PROXY } from "../proxy/declaration";
import { PUSH } from "../push/declaration";
import { SEQUENCER } from "../sequencer/declaration";
import { SPONSOR } from "../sponsor/declaration";
import { WEB } from "../web/declaration";
import { SUPERVISOR } from "./declaration";

/** The declarations of the relayer and of every process of a site. */
export const DECLARATIONS: readonly Declaration[] = [
  RELAYER,
  SUPERVISOR,
  PROXY,
  SEQUENCER,
  SPONSOR,
  KEEPER,
  INDEXER,
  FILES,
  NOSTR,
  IDENTITY,
  PUSH,
  BOTS,
  LIVE,
  WEB,
];
