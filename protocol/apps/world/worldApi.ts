import * as z from "zod";
import { address, amount, count, hash, place, time } from "../../api/indexerApi";

/*
 * Schemas of the indexer's responses about land, creations, files and complaints. The web app imports only their types.
 */

/** The maximum length of a creation's URI that the indexer stores. */
export const MAX_URI_CHARACTERS = 512;

const file = z.object({ cid: z.string(), size: count.describe("Bytes.") });

export const parcelSchema = z
  .object({
    x: count,
    y: count,
    id: amount.describe("Its id in `GameAssets`."),
    holder: address.optional().describe("The vault while the parcel is on layer 2. Absent if it was burned."),
    scene: file.optional().describe("Absent if it is empty, burned or blocked."),
    isBlocked: z.boolean().describe("True while a ruling blocks the parcel, or the file of its scene."),
    isForSale: z
      .boolean()
      .describe("True if this indexer has a sell order from its owner that is not expired or canceled."),
  })
  .describe("A claimed parcel of land.");
export type IndexedParcel = z.infer<typeof parcelSchema>;

export const indexedCreationSchema = z
  .object({
    id: amount.describe("Its id in `GameAssets`."),
    creator: address,
    uri: z.string().describe(`Empty if it has more than ${MAX_URI_CHARACTERS} characters.`),
    price: amount.describe("Wei of COS; 0 if it is not for sale."),
    cap: amount,
    sold: amount,
    bound: z.boolean(),
    isBlocked: z.boolean().describe("True while a ruling blocks the creation or its metadata file."),
  })
  .describe("A model, a wearable or a ticket that anybody has published.");
export type IndexedCreation = z.infer<typeof indexedCreationSchema>;

export const listedFileSchema = file.extend({ account: address }).describe("A file that an account has pinned.");
export type ListedFile = z.infer<typeof listedFileSchema>;

const subject = hash.describe("A file's SHA-256 digest, or the ID of a parcel or a creation.");

export const blockedSchema = z.object({ subject, until: time });

export const complaintSchema = z.object({
  id: count,
  subject,
  plaintiff: address,
  reason: z.string(),
  opened: place,
  responses: count.describe("Their number; `/complaints/{id}/responses` has them."),
  closed: place
    .extend({
      outcome: z.enum(["upheld", "dismissed", "expired"]),
      until: time.optional().describe("End of the block that an upheld complaint has set; 0 lifted one."),
    })
    .optional(),
  blockedUntil: time.describe("End of the subject's block by all rulings; 0 if it is not blocked now."),
  parcel: z.object({ x: count, y: count }).optional().describe("The subject, if it is a parcel."),
  isCreation: z.boolean(),
});
export type IndexedComplaint = z.infer<typeof complaintSchema>;

export const complaintResponseSchema = place.extend({ account: address, text: z.string() });
export type ComplaintResponse = z.infer<typeof complaintResponseSchema>;
