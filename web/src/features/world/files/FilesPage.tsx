import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { FileAvailability } from "../../../../../protocol/api/fileServerApi";
import type { FileId } from "../../../../../protocol/files/cid";
import { PRIVATE_MARK, isPrivate } from "../../../../../sdk/files/privateFile";
import { ServerError, ask } from "../../../../../sdk/site/server";
import { AccountFrame, type AccountProps } from "../../../account/AccountFrame";
import { showToast } from "../../../ui/showToast";
import { sizeText } from "../../../ui/sizeText";
import { UserFacingError } from "../../../ui/userFacingError";
import { server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { CheckField, FileField } from "../../../ui/fields";
import { t } from "../../../ui/language";
import { Age, Empty, Pending, Section } from "../../../ui/parts";
import { ActionForm } from "../../../chain/useAction";
import { FileLink } from "./FileLink";
import { downloadName, noteFile, noteOf, shownName } from "./fileNotes";
import { unpinFile, pinFile, readStorage, type Storage } from "./listedFiles";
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
          <p class="muted">{t("Only the browser that uploaded a public file knows its name.")}</p>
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
    const { name } = chosen.value;
    const file = isSecret.value ? await (await privateFiles()).encrypted(user, chosen.value) : chosen.value;
    await pinFile(user, file, name, storage);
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
  const { user, isOpen } = props;
  const { cid, size, isBeyond } = props.file;
  const file = { cid, size };
  const note = noteOf(user.address, cid);
  const savedAs = downloadName(cid, note);
  const isAsked = useSignal(false);
  const showsServers = isOpen || isAsked.value;
  const unpin = () => unpinFile(user, file).then(() => t("Remove file"));
  useEffect(() => {
    // If this fails, the buttons of a private file stay, and check again when they are pressed.
    if (showsServers) checkPrivate({ user, file }).catch(() => undefined);
  }, [showsServers]);
  return (
    <li>
      <strong>
        <bdi translate={false}>{shownName(cid, note)}</bdi>
      </strong>
      <p class="muted">{sizeText(size)}</p>
      {isBeyond && (
        <p class="problem">{t("Your stake does not cover this file. Servers will delete it within seven days.")}</p>
      )}
      {note.isPrivate !== false && <PrivateActions user={user} file={file} />}
      <p class="links">
        <FileLink href={`/files/${cid}`} name={savedAs}>
          {t("Download")}
        </FileLink>
        <FileLink href={`/torrents/${cid}`} name={`${savedAs}.torrent`}>
          {t("Torrent file")}
        </FileLink>
        <a href={`/complaints?subject=${cid}`}>{t("File a complaint")}</a>
      </p>
      {showsServers ? (
        <FileServers cid={cid} />
      ) : (
        <button
          onClick={() => {
            isAsked.value = true;
          }}
        >
          {t("Show servers")}
        </button>
      )}
      <ActionForm label={t("Remove file")} action={unpin} />
    </li>
  );
}

interface FileProps extends AccountProps {
  readonly file: FileId;
}

/** Returns true if a file is private (encrypted). Unless the browser already knows, it reads the file's first bytes. */
async function checkPrivate({ user, file: { cid } }: FileProps): Promise<boolean> {
  const known = noteOf(user.address, cid).isPrivate;
  if (known !== undefined) return known;
  const response = await fetch(`/files/${cid}`, { headers: { range: `bytes=0-${PRIVATE_MARK.length - 1}` } });
  if (!response.ok) throw new ServerError(response.status === 410 ? "BLOCKED" : "FILES_UNAVAILABLE");
  const isMarked = isPrivate(new Uint8Array(await response.arrayBuffer()));
  noteFile(user.address, cid, { isPrivate: isMarked });
  return isMarked;
}

/** The buttons to open and share a file that is private, or that has not been checked yet. */
function PrivateActions({ user, file }: FileProps) {
  const ifPrivate = (action: "saveOwn" | "share", done?: string) => async () => {
    if (!(await checkPrivate({ user, file }))) {
      showToast(t("This file is public. Use Download to open it."), location.pathname, window);
      return undefined;
    }
    const actions = await privateFiles();
    await actions[action](user, file);
    return done;
  };
  const share = t("Share with a friend");
  return (
    <div class="row">
      <ActionForm label={t("Open private file")} action={ifPrivate("saveOwn")} />
      <ActionForm label={share} action={ifPrivate("share", share)} />
    </div>
  );
}

function FileServers({ cid }: Pick<FileId, "cid">) {
  const query = useCachedQuery(`hosts ${cid}`, () => ask<FileAvailability>(server, `/files/${cid}/servers`));
  if (query.failure === "BLOCKED") return <p class="problem">{t("This file is blocked on this site.")}</p>;
  if (query.value === undefined) return <Pending of={query} />;
  const { isHere, peers, magnet } = query.value;
  const hosts = [...(isHere ? [location.origin] : []), ...peers].map((at) => at.replace(/^\w+:\/\//, "")).join(", ");
  if (hosts === "") return <p>{t("No known server has this file. You can upload it again for free.")}</p>;
  return (
    <>
      <p>{t("Available from {hosts}", { hosts })}</p>
      <code>{cid}</code>
      {isHere && magnet?.startsWith("magnet:?") && <a href={magnet}>{t("Magnet link")}</a>}
    </>
  );
}
