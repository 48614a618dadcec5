import type { ExplorerExtension } from "../../chain/webApps";
import { t, untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    "EAS.Attested": "{attester} wrote a record",
    "EAS.Revoked": "{attester} revoked a record",
  } satisfies EventSentences),
  subjectOf: ({ contract, args }) => (contract === "EAS" ? { kind: "attestations", id: args.uid } : undefined),
  addressLinks: (address) => ({ [`/attestations?account=${address}`]: t("Records by and for this account") }),
};
