import type { Declaration } from "../runtime/declaration";
import { CHECK_METRICS } from "../runtime/metrics/declared/checks";
import { RELAYER_METRICS } from "../runtime/metrics/declared/relayer";
import { SEQUENCER_METRICS } from "../runtime/metrics/declared/sequencer";
import { SERVER_METRICS } from "../runtime/metrics/declared/server";
import { SIGNER_METRICS } from "../runtime/metrics/declared/signers";
import { SENDER_DUTIES } from "../runtime/txManager/senderDuties";
import { DEFAULT_SQLITE, documentSchema } from "./config/configSchema";
import { CHAIN_ALERTS } from "./declared/chainAlerts";
import { LANE_ALERTS } from "./declared/laneAlerts";
import { PROCESS_ALERTS } from "./declared/processAlerts";
import { ROLLUP_ALERTS } from "./declared/rollupAlerts";
import { RELAYER_ROUTES } from "./declared/routes";
import { VALIDATOR_ALERTS } from "./declared/validatorAlerts";
import { WATCHTOWER_ALERTS } from "./declared/watchtowerAlerts";

export const RELAYER = {
  name: "relayer",
  description: "sign and deliver cross-chain messages, certify and challenge rollup batches, and watch state channels",
  settings: documentSchema,
  store: {
    description:
      "Messages, signatures, sent transactions, channel states and evidence. It also records what the validator " +
      "has signed, which protects it against slashing.",
    sqlite: DEFAULT_SQLITE,
  },
  routes: RELAYER_ROUTES,
  duties: SENDER_DUTIES,
  metrics: [...SERVER_METRICS, CHECK_METRICS, SIGNER_METRICS, RELAYER_METRICS, SEQUENCER_METRICS],
  alerts: [
    ...PROCESS_ALERTS,
    ...CHAIN_ALERTS,
    ...LANE_ALERTS,
    ...VALIDATOR_ALERTS,
    ...ROLLUP_ALERTS,
    ...WATCHTOWER_ALERTS,
  ],
} as const satisfies Declaration;
