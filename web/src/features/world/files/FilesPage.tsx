import { useSignal } from "@preact/signals";
import type { FileAvailability } from "../../../../../protocol/api/fileServerApi";
import type { FileId } from "../../../../../protocol/files/cid";
import { PRIVATE_MARK, isPrivate } from "../../../../../sdk/files/privateFile";
import { ServerError, ask } from "../../../../../sdk/site/server";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { UserFacingError } from "../../../ui/userFacingError";
import { server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { CheckField, FileField } from "../../../ui/fields";
import { t } from "../../../ui/language";
import { Age, Empty, Pending, Section } from "../../../ui/parts";
import { ActionForm } from "../../../chain/useAction";
import { FileLink } from "./FileLink";
import { unpinFile, pinFile, readStorage, sizeText, type Storage } from "./listedFiles";
import "./files.css";

/**
 * Number of newest files whose availability on file servers is checked automatically. Older files are checked on
 * request.
 */
const OPEN = 3;

const privateFiles = () => import("./privateFiles");

export const FilesPage = () => <AccountFrame title={t("Files")} Content={Files} />;

function Files({ user }: AccountProps) {
  const topics = [user.address.toLowerCase()];
  const query = useCachedQuery(`files ${user.address}`, () => readStorage(user), { topics });
  const storage = query.value;
  if (storage === undefined) return <Pending of={query} />;
  return (
    <div class="column files">
      <Age of={query} />
      {storage.space === 0 ? (
        <Empty
          text={t(
            "Each COS that you stake gives you 1 MiB of storage. The stake earns rewards and can be withdrawn as usual.",
          )}
        >
          <a class="button primary" href="/earn">
            {t("Stake COS")}
          </a>
        </Empty>
      ) : (
        <Upload user={user} storage={storage} />
      )}
      {storage.files.length > 0 && (
        <Section title={t("Your files")}>
          {!storage.isComplete && <p class="muted">{t("Showing your first 1,000 files.")}</p>}
          <ul class="positions">
            {[...storage.files].reverse().map((file, at) => (
              <Listed key={file.cid} user={user} file={file} isOpen={at < OPEN} />
            ))}
          </ul>
        </Section>
      )}
    </div>
  );
}

function Upload({ user, storage }: AccountProps & { readonly storage: Storage }) {
  const chosen = useSignal<File | undefined>(undefined);
  const isSecret = useSignal(false);
  const action = async (): Promise<string> => {
    if (chosen.value === undefined) {
      throw new UserFacingError("BAD_FILE", t("Choose a file between 1 byte and 64 MiB."));
    }
    const file = isSecret.value ? await (await privateFiles()).encrypted(user, chosen.value) : chosen.value;
    await pinFile(user, file, storage);
    return t("Upload");
  };
  const used = sizeText(storage.used);
  const space = sizeText(storage.space);
  return (
    <ActionForm look="primary" label={t("Upload")} action={action}>
      <p key={used + space}>{t("Storage used: {used} of {space}", { used, space })}</p>
      <FileField label={t("File, up to 64 MiB")} value={chosen} />
      <CheckField label={t("Private")} value={isSecret} />
      <p key={isSecret.value} class="muted">
        {isSecret.value
          ? t(
              "Your browser encrypts the file and its name, but its size is public. Servers may lose it, so keep a copy.",
            )
          : t("Anyone can download the file. Servers may lose it, so keep a copy.")}
      </p>
    </ActionForm>
  );
}

function Listed(props: AccountProps & { readonly file: Storage["files"][number]; readonly isOpen: boolean }) {
  const { cid, size, isBeyond } = props.file;
  const isAsked = useSignal(false);
  const unpin = () => unpinFile(props.user, cid).then(() => t("Remove file"));
  return (
    <li>
      <code>{cid}</code>
      <p class="muted">{sizeText(size)}</p>
      {isBeyond && (
        <p class="problem">{t("Your stake does not cover this file. Servers will delete it within seven days.")}</p>
      )}
      {props.isOpen || isAsked.value ? (
        <FileServers user={props.user} file={{ cid, size }} />
      ) : (
        <button
          onClick={() => {
            isAsked.value = true;
          }}
        >
          {t("Show servers")}
        </button>
      )}
      <p class="links">
        <a href={`/complaints?subject=${cid}`}>{t("File a complaint")}</a>
      </p>
      <ActionForm label={t("Remove file")} action={unpin} />
    </li>
  );
}

interface FileProps extends AccountProps {
  readonly file: FileId;
}

/** Shows buttons to open and share a file, if its first bytes mark it as a private (encrypted) file. */
function Private({ user, file }: FileProps) {
  const { value } = useCachedQuery(`start ${file.cid}`, async () => {
    const response = await fetch(`/files/${file.cid}`, { headers: { range: `bytes=0-${PRIVATE_MARK.length - 1}` } });
    if (!response.ok) throw new ServerError("FILES_UNAVAILABLE");
    return isPrivate(new Uint8Array(await response.arrayBuffer()));
  });
  const open = t("Open private file");
  const share = t("Share with a friend");
  return value !== true ? null : (
    <div class="row">
      <ActionForm label={open} action={async () => (await privateFiles()).saveOwn(user, file)} />
      <ActionForm label={share} action={async () => (await privateFiles()).share(user, file).then(() => share)} />
    </div>
  );
}

function FileServers({ user, file }: FileProps) {
  const { cid } = file;
  const query = useCachedQuery(`hosts ${cid}`, () => ask<FileAvailability>(server, `/files/${cid}/servers`));
  if (query.failure === "BLOCKED") return <p class="problem">{t("This file is blocked on this site.")}</p>;
  if (query.value === undefined) return <Pending of={query} />;
  const { isHere, peers, magnet } = query.value;
  const hosts = [...(isHere ? [location.origin] : []), ...peers].map((at) => at.replace(/^\w+:\/\//, "")).join(", ");
  if (hosts === "") return <p>{t("No known server has this file. You can upload it again for free.")}</p>;
  return (
    <>
      <p>{t("Available from {hosts}", { hosts })}</p>
      {isHere && <Private user={user} file={file} />}
      {isHere && (
        <p class="links">
          <FileLink href={`/files/${cid}`} name={cid}>
            {t("Download")}
          </FileLink>
          {magnet?.startsWith("magnet:?") && <a href={magnet}>{t("Magnet link")}</a>}
          <FileLink href={`/torrents/${cid}`} name={`${cid}.torrent`}>
            {t("Torrent file")}
          </FileLink>
        </p>
      )}
    </>
  );
}
