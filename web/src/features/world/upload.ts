import type { NamedBy } from "../../../../protocol/api/fileServerApi";
import { uploadFiles } from "../../../../sdk/files/uploadFiles";
import type { ServerError } from "../../../../sdk/site/server";
import { UserFacingError, dynamicCode } from "../../ui/userFacingError";
import { server } from "../../chain/networkState";
import { t } from "../../ui/language";

const REASONS: Readonly<Record<string, string>> = {
  FULL: t("This site is out of storage space. Contact its operator."),
  BLOCKED: t("This content was blocked after a complaint."),
};

/**
 * Uploads the files that a parcel or creation references. The caller keeps them stored in the browser until the upload
 * succeeds.
 */
export const upload = (files: readonly Uint8Array[], namedBy: NamedBy): Promise<void> =>
  uploadFiles(server.origin, files, namedBy, { server }).catch(({ code }: ServerError) => {
    const why = REASONS[code] ?? t("The upload failed.");
    throw new UserFacingError(
      dynamicCode(code),
      t("{why} Your files are saved in this browser, so you can try again later without paying again.", { why }),
    );
  });
