import { EAS } from "../../../../protocol/abi/eas";
import { newestEvent } from "../../api/queries/events";
import type { IndexerApp } from "../../app";
import { readAttestations } from "./attestations";
import { CERTIFICATE_HANDLERS, EAS_HANDLERS, EAS_TOPICS } from "./easHandlers";
import { EAS_ROUTES } from "./easRoutes";
import { EAS_MIGRATIONS } from "./tables";

export const EAS_APP: IndexerApp = {
  name: "eas",
  contracts: { EAS: { abi: EAS, handlers: EAS_HANDLERS, topics: EAS_TOPICS } },
  coreHandlers: { QSCFactory: CERTIFICATE_HANDLERS },
  subjectKinds: ["attestation"],
  migrations: EAS_MIGRATIONS,
  routes: EAS_ROUTES,
  loops: [{ failure: "failed to read attestations", step: readAttestations }],
  async search({ store }, text) {
    const id = text.toLowerCase();
    const event = /^0x[0-9a-f]{64}$/.test(id) && (await newestEvent(store, { subject: `attestation:${id}` }));
    return event ? [{ kind: "attestations", id, label: "Record" }] : [];
  },
};
