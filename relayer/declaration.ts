import type { Declaration } from "../runtime/declaration";
import { DEFAULT_SQLITE, documentSchema } from "./config/configSchema";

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
} as const satisfies Declaration;
