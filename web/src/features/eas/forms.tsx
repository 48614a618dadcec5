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
import { readTime } from "../../ui/typedValues";

const useFile = () => useSignal<File | undefined>(undefined);
const documentOf = async ({ value }: Signal<File | undefined>) => value && (await hashFile(value)).hash;

/** Returns the Unix time at which the selected date starts in this device's time zone, or undefined if there is none. */
const startOf = ({ value }: Signal<string>): number | undefined => (value ? readTime(value, "local") : undefined);

/** Like `startOf`, for the last second of the date. */
const endOf = ({ value }: Signal<string>): number | undefined =>
  value ? readTime(`${value}T23:59:59`, "local") : undefined;

/** Returns a function that creates an EAS attestation and then opens its page. */
function useWriting() {
  const { route } = useLocation();
  return async (...given: Parameters<typeof writeAttestation>) =>
    route(`/attestations/${await writeAttestation(...given)}`, true);
}

export const NewAttestation = () => <AccountFrame title={t("New attestation")} back="/attestations" Content={Choice} />;

function Choice({ user }: AccountProps) {
  const kind = useSignal<AttestationKind>("trace");
  return (
    <div class="column">
      <SelectField
        label={t("Attestation type")}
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
        {t("Only the file’s hash is published. Keep the file, and share it with anyone who needs to read it.")}
      </p>
    </div>
  );
}

/** The form for adding a step to a supply chain trace: either a lot's first step, or the step after `previous`. */
export function StepForm({ user, previous }: AccountProps & { readonly previous?: EasAttestation }) {
  const name = useSignal(previous?.lot ?? "");
  const words = useSignal("");
  const next = useSignal("");
  const file = useFile();
  const write = useWriting();
  const label = t("Add step");
  const action = async (): Promise<void> => {
    const lot = tidyText(name.value);
    const text = tidyText(words.value);
    const subject = next.value.trim() === "" ? undefined : await resolveAccount(user.site, next.value);
    const content = { kind: "trace", lot, text, refersTo: previous?.uid, document: await documentOf(file) } as const;
    const effect = subject
      ? t("Publishes “{text}” permanently for lot {lot}. Only the account below can add the next step.", {
          text,
          lot,
        })
      : t("Publishes “{text}” permanently for lot {lot}. No further step can be added.", { text, lot });
    const warning = await forkWarning(user, content);
    await write(user, { label, effect, warning, content, subject });
  };
  return (
    <ActionForm look="primary" label={label} action={action}>
      {previous === undefined && <TextField label={t("Lot name")} value={name} />}
      <TextField label={t("Step description")} value={words} />
      <TextField
        label={t("Next attester (name or address)")}
        value={next}
        placeholder={t("Leave empty to end the trace")}
      />
      <FileField label={t("Document (optional)")} value={file} />
    </ActionForm>
  );
}

function NoticeForm({ user }: AccountProps) {
  const title = useSignal("");
  const day = useSignal("");
  const file = useFile();
  const write = useWriting();
  const label = t("Publish notice");
  const action = async (): Promise<void> => {
    const text = tidyText(title.value);
    const content = {
      kind: "notice",
      text,
      document: await documentOf(file),
      validFrom: startOf(day),
    } as const;
    await write(user, { label, content, effect: t("Publishes “{text}” and the file’s hash permanently.", { text }) });
  };
  return (
    <ActionForm look="primary" label={label} action={action}>
      <TextField label={t("Notice title")} value={title} />
      <FileField label={t("Document")} value={file} />
      <DayField label={t("Effective date (default: today)")} value={day} />
    </ActionForm>
  );
}

async function saltedCopy(file: HashedFile): Promise<HashedFile> {
  if (unsalted(file.content) !== undefined) return file;
  const content = salted(file.content, hexlify(randomBytes(32)));
  return { name: file.name + SALTED_ENDING, content, hash: await sha256Of(content) };
}

function PersonalForm({ user, kind }: AccountProps & { readonly kind: AttestationKind }) {
  const about = useSignal("");
  const day = useSignal("");
  const file = useFile();
  const write = useWriting();
  const action = async (): Promise<void> => {
    const subject = await resolveAccount(user.site, about.value);
    const copy = file.value && (await saltedCopy(await hashFile(file.value)));
    await write(user, {
      label: KINDS[kind],
      subject,
      content: { kind, document: copy?.hash, expires: endOf(day) },
      effect: t(
        "Saves {name} to this device and publishes its hash. Send that copy to the account below, because no other file will match the attestation.",
        { name: copy?.name },
      ),
      warning: t(
        "Even without consent, both accounts, the time and the attestation type are permanently visible on-chain.",
      ),
      onConfirmed: () => copy && save(copy),
    });
  };
  return (
    <ActionForm look="primary" label={t("Create attestation")} action={action}>
      <TextField label={t("Subject (name or address)")} value={about} />
      <FileField label={t("Document")} value={file} />
      <DayField label={t("Expiry date (optional)")} value={day} />
    </ActionForm>
  );
}

/**
 * The actions for a personal attestation. Its subject can give or revoke consent, and its attester can revoke the
 * attestation.
 */
export function PersonalActions({
  user,
  found: { attestation, consents, isWithheld, marks },
}: AccountProps & { readonly found: AttestationDetails }) {
  const day = useSignal("");
  const write = useWriting();
  const label = t("Give consent");
  const [isSubject, isWriter] = [attestation.subject, attestation.writer].map((each) =>
    isSameAddress(each, user.address),
  );
  const consent = async (): Promise<void> => {
    const { uid, document } = attestation;
    if (dropped.value?.hash !== document) {
      throw new UserFacingError(
        "FILE_NOT_CHECKED",
        t("Check and read the attested file first. You can get it from the attester."),
      );
    }
    const effect = t(
      "Shows publicly that you accept this attestation. Only people who have its file can read the content.",
    );
    await write(user, {
      label,
      effect,
      content: { kind: "consent", refersTo: uid, document, expires: endOf(day) },
    });
  };
  const revocation = (words: string, effect: string, attestations: readonly EasAttestation[]) => (
    <ActionForm key={words} label={words} action={() => revoke(user, words, effect, attestations)} />
  );
  return (
    <>
      {isSubject && isWithheld && isInForce(attestation, marks.now) && (
        <ActionForm look="primary" label={label} action={consent}>
          <DayField label={t("Expiry date (optional)")} value={day} />
        </ActionForm>
      )}
      {isSubject &&
        !isWithheld &&
        revocation(
          t("Revoke consent"),
          t("Sites stop showing the attestation. Anyone who already has its file keeps it."),
          consents,
        )}
      {isWriter && !isSubject && isWithheld && (
        <p class="note">
          {t(
            "The subject is not notified, because this site keeps no list of who is named in a private attestation. Send them this page’s link and the file.",
          )}
        </p>
      )}
      {isWriter &&
        isInForce(attestation, marks.now) &&
        revocation(t("Revoke attestation"), t("Permanently marks the attestation as revoked."), [attestation])}
    </>
  );
}
