import type { WebApp } from "../../chain/webApps";
import { t } from "../../ui/language";
import { explorerPage } from "../explorer/explorerPage";

const attestations = explorerPage(async () => (await import("./AttestationsPage")).AttestationsPage);

/** Attestations on the Ethereum Attestation Service (EAS). */
export const EAS_APP: WebApp = {
  contract: "EAS",
  pages: {
    "/attestations": attestations,
    "/attestations/:id": attestations,
  },
  links: () => ({ explorer: { "/attestations": t("Attestations") } }),
  directory: async () => (await import("./directory")).DIRECTORY,
  explorer: async () => (await import("./explorer")).EXPLORER,
};
