import { useSignal, type Signal } from "@preact/signals";
import { hexlify, randomBytes } from "ethers";
import { useLocation } from "preact-iso/router";
import {
  isInForce,
  tidyText,
  type AttestationKind,
  type EasAttestation,
} from "../../../../protocol/apps/eas/attestations";
import { SALTED_ENDING, salted, unsalted } from "../../../../protocol/apps/eas/saltedFile";
import { AccountFrame, type AccountProps } from "../../account/AccountFrame";
import { UserFacingError } from "../../ui/userFacingError";
import { resolveAccount } from "../../chain/receiver";
import { hashFile, sha256Of, type HashedFile } from "../attachments/hashFile";
import { save } from "../attachments/saveFile";
import { DayField, FileField, SelectField, TextField } from "../../ui/fields";
import { t } from "../../ui/language";
import { isSameAddress } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { dropped } from "./FileDrop";
import { KINDS } from "./parts";
import { forkWarning, revoke, writeAttestation, type AttestationDetails } from "./attestations";

const useFile = () => useSignal<File | undefined>(undefined);
const documentOf = async ({ value }: Signal<File | undefined>) => value && (await hashFile(value)).hash;

/** Returns a time of the chosen day, in this device's time zone. */
const secondsOf = ({ value }: Signal<string>, time: string) =>
  value ? Date.parse(`${value}T${time}`) / 1_000 : undefined;

/** Returns a function that writes a record and opens its page. */
function useWriting() {
  const { route } = useLocation();
  return async (...given: Parameters<typeof writeAttestation>) =>
    route(`/attestations/${await writeAttestation(...given)}`, true);
}

export const NewAttestation = () => <AccountFrame title={t("Write a record")} back="/attestations" Content={Choice} />;

function Choice({ user }: AccountProps) {
  const kind = useSignal<AttestationKind>("trace");
  return (
    <div class="column">
      <SelectField
        label={t("Kind of record")}
        value={kind}
        options={Object.entries(KINDS).filter(([each]) => each !== "consent")}
      />
      {kind.value === "trace" ? (
        <StepForm user={user} />
      ) : kind.value === "notice" ? (
        <NoticeForm user={user} />
      ) : (
        <PersonalForm user={user} kind={kind.value} />
      )}
      <p class="muted">
        {t("Only the hash of a file is written. Keep the file, and give it to those who should read it.")}
      </p>
    </div>
  );
}

/** The form for the first step of a lot, or for the one after `previous`. */
export function StepForm({ user, previous }: AccountProps & { readonly previous?: EasAttestation }) {
  const [name, words, next] = [useSignal(previous?.lot ?? ""), useSignal(""), useSignal("")];
  const [file, write, label] = [useFile(), useWriting(), t("Write the step")];
  const action = async (): Promise<void> => {
    const [lot, text] = [tidyText(name.value), tidyText(words.value)];
    const subject = next.value.trim() === "" ? undefined : await resolveAccount(user.site, next.value);
    const content = { kind: "trace", lot, text, refersTo: previous?.uid, document: await documentOf(file) } as const;
    const effect = subject
      ? t("Publishes “{text}” for the lot {lot}, for good. Only the account below can write the next step.", {
          text,
          lot,
        })
      : t("Publishes “{text}” for the lot {lot}, for good. Nobody can write a step after it.", { text, lot });
    const warning = await forkWarning(user, content);
    await write(user, { label, effect, warning, content, subject });
  };
  return (
    <ActionForm look="primary" label={label} action={action}>
      {previous === undefined && <TextField label={t("Name of the lot")} value={name} />}
      <TextField label={t("What was done")} value={words} />
      <TextField label={t("Next writer: a name or an address")} value={next} placeholder={t("Empty: the trace ends")} />
      <FileField label={t("Document, if there is one")} value={file} />
    </ActionForm>
  );
}

function NoticeForm({ user }: AccountProps) {
  const [title, day, file, write, label] = [
    useSignal(""),
    useSignal(""),
    useFile(),
    useWriting(),
    t("Publish the notice"),
  ];
  const action = async (): Promise<void> => {
    const text = tidyText(title.value);
    const content = {
      kind: "notice",
      text,
      document: await documentOf(file),
      validFrom: secondsOf(day, "00:00"),
    } as const;
    await write(user, { label, content, effect: t("Publishes “{text}” with the file’s hash, for good.", { text }) });
  };
  return (
    <ActionForm look="primary" label={label} action={action}>
      <TextField label={t("Title of the notice")} value={title} />
      <FileField label={t("Its document")} value={file} />
      <DayField label={t("First day, if not today")} value={day} />
    </ActionForm>
  );
}

async function saltedCopy(file: HashedFile): Promise<HashedFile> {
  if (unsalted(file.content) !== undefined) return file;
  const content = salted(file.content, hexlify(randomBytes(32)));
  return { name: file.name + SALTED_ENDING, content, hash: await sha256Of(content) };
}

function PersonalForm({ user, kind }: AccountProps & { readonly kind: AttestationKind }) {
  const [about, day, file, write] = [useSignal(""), useSignal(""), useFile(), useWriting()];
  const action = async (): Promise<void> => {
    const subject = await resolveAccount(user.site, about.value);
    const copy = file.value && (await saltedCopy(await hashFile(file.value)));
    await write(user, {
      ...{ label: KINDS[kind], subject, content: { kind, document: copy?.hash, expires: secondsOf(day, "23:59:59") } },
      effect: t(
        "Saves {name} on this device, and writes its hash. Give that copy to the account below: no other file fits the record.",
        { name: copy?.name },
      ),
      warning: t("Even without consent, the chain shows both accounts, the time and the kind of record, for good."),
      onConfirmed: () => copy && save(copy),
    });
  };
  return (
    <ActionForm look="primary" label={t("Write the record")} action={action}>
      <TextField label={t("About whom: a name or an address")} value={about} />
      <FileField label={t("Its document")} value={file} />
      <DayField label={t("Last day, if there is one")} value={day} />
    </ActionForm>
  );
}

/** The subject's consent and its withdrawal, and the writer's revocation. */
export function PersonalActions({
  user,
  found: { attestation, consents, isWithheld, marks },
}: AccountProps & { readonly found: AttestationDetails }) {
  const [day, write, label] = [useSignal(""), useWriting(), t("Consent to show it")];
  const [isSubject, isWriter] = [attestation.subject, attestation.writer].map((each) =>
    isSameAddress(each, user.address),
  );
  const consent = async (): Promise<void> => {
    const { uid, document } = attestation;
    if (dropped.value?.hash !== document)
      throw new UserFacingError(
        "FILE_NOT_CHECKED",
        t("Check the record’s file first, and read it. Its writer gives it to you."),
      );
    const effect = t("Shows everybody that you accept this record. Only those who have its file can read it.");
    await write(user, {
      label,
      effect,
      content: { kind: "consent", refersTo: uid, document, expires: secondsOf(day, "23:59:59") },
    });
  };
  const revocation = (words: string, effect: string, attestations: readonly EasAttestation[]) => (
    <ActionForm key={words} label={words} action={() => revoke(user, words, effect, attestations)} />
  );
  return (
    <>
      {isSubject && isWithheld && isInForce(attestation, marks.now) && (
        <ActionForm look="primary" label={label} action={consent}>
          <DayField label={t("Last day, if there is one")} value={day} />
        </ActionForm>
      )}
      {isSubject &&
        !isWithheld &&
        revocation(
          t("Withdraw your consent"),
          t("Sites stop showing the record. Those who have its file keep it."),
          consents,
        )}
      {isWriter &&
        isInForce(attestation, marks.now) &&
        revocation(t("Revoke the record"), t("Marks the record as revoked, for good."), [attestation])}
    </>
  );
}
