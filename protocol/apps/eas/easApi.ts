import * as z from "zod";
import { ATTESTATION_KINDS } from "./attestations";
import { address, hash, pageOf, time } from "../../api/indexerApi";

/* Schemas of the indexer's responses about EAS attestations. The web app imports only their types. */

export const attestationSchema = z.object({
  uid: hash.describe("The attestation's id in EAS."),
  kind: z.enum(ATTESTATION_KINDS),
  writer: address,
  isCertified: z.boolean().describe("True while the writer has a certificate of QSCFactory."),
  time,
  subject: address.optional().describe("The next writer of a trace, or the account that the attestation is about."),
  refersTo: hash
    .optional()
    .describe(
      "The previous step, or the attestation that a consent refers to. Two steps with the same value, or " +
        "with none, form a fork.",
    ),
  origin: address
    .optional()
    .describe("The first writer of a trace. Anybody can use a lot's name, so both name a trace."),
  lot: z.string().optional(),
  text: z.string().optional(),
  document: hash.optional().describe("SHA-256 of a file."),
  validFrom: time
    .optional()
    .describe("Stated by the writer and not verified. A notice never applies before its `time`."),
  expires: time.optional(),
  revoked: time.optional(),
});
export type IndexedAttestation = z.infer<typeof attestationSchema>;

export const attestationPageSchema = pageOf(attestationSchema).extend({
  isSyncing: z.boolean().describe("True while new attestations wait to be read, so that rows may be missing."),
  withheld: z
    .array(hash)
    .optional()
    .describe("In a search by `document`, the first attestations that lack their subject's consent."),
});
export type EasAttestationPage = z.infer<typeof attestationPageSchema>;
