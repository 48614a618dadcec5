import { FILES } from "../../../../../protocol/abi/files";
import type { IndexedComplaint } from "../../../../../protocol/apps/world/worldApi";
import { UserFacingError } from "../../../ui/userFacingError";
import type { Site } from "../../../chain/site";
import { t } from "../../../ui/language";
import { parcelOn } from "../contracts";

/**
 * Throws `SUBJECT_MISMATCH` unless the on-chain complaint has the subject that the indexer reported. The check is
 * needed because a ruling transaction specifies only the complaint's ID.
 */
export async function requireSubject(
  site: Site,
  { id, subject, parcel }: Pick<IndexedComplaint, "id" | "subject" | "parcel">,
): Promise<void> {
  const [named] = await site.contract("Files", FILES).read("complaintOf", [id]);
  if (named === subject && (parcel === undefined || (await parcelOn(site, parcel)).id === BigInt(named))) return;
  throw new UserFacingError("SUBJECT_MISMATCH", t("The on-chain complaint is closed or has a different subject."));
}
