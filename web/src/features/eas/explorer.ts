import type { ExplorerExtension } from "../../chain/webApps";
import { t, untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    "EAS.Attested": "{attester} created an attestation",
    "EAS.Revoked": "{attester} revoked an attestation",
  } satisfies EventSentences),
  subjectOf: ({ contract, args }) => (contract === "EAS" ? { kind: "attestations", id: args.uid } : undefined),
  addressLinks: (address) => ({ [`/attestations?account=${address}`]: t("Attestations by and about this account") }),
};
