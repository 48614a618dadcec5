import {
  ATTESTATION_LIMITS,
  appliesFrom,
  isInForce,
  needsConsent,
  type Branch,
} from "../../../../protocol/apps/eas/attestations";
import { SALTED_ENDING, unsalted } from "../../../../protocol/apps/eas/saltedFile";
import { connectedAccount } from "../../account/connectedAccount";
import { SiteFrame } from "../../account/AccountFrame";
import type { Site } from "../../chain/site";
import { Address, Details } from "../explorer/parts";
import type { HashedFile } from "../attachments/hashFile";
import { save } from "../attachments/saveFile";
import { MINUTE_MS, SOON_MS, useCachedQuery } from "../../chain/queries";
import { rich, t } from "../../ui/language";
import { Age, Badge, Section, Skeleton } from "../../ui/parts";
import { QrCode } from "../../ui/QrCode";
import { momentText, shortHex } from "../../ui/text";
import { FileDrop, dropped } from "./FileDrop";
import { PersonalActions, StepForm } from "./forms";
import { Byline, Caution, KINDS } from "./parts";
import { noConsentText, readAttestation, type AttestationDetails } from "./attestations";

interface Props {
  readonly found: AttestationDetails;
}

/** An index can leave steps out, so even its whole list is only its word. */
const OTHER_STEPS = {
  whole: t(
    "This site’s index finds later steps and forks. Before you rely on there being no more, ask another site too.",
  ),
  cut: t("This lot has more than 100 steps. Later ones are shown only if they lead to this one."),
  behind: t("This site’s index has not read all steps yet: later ones and forks may be missing."),
};

const NOT_SHOWN = {
  unknown: t("The chain has no well-formed record with this id. Check the link."),
  stray: t("Do not rely on this record: its writer was not named, or it does not fit the record before it."),
};

/** One record as the chain has it, with its trace or its consent. */
export function AttestationView({ site, uid }: { readonly site: Site; readonly uid: string }) {
  const query = useCachedQuery(`record ${uid}`, () => readAttestation(site, uid), {
    topics: ["indexer", uid],
    everyMs: (found) => (typeof found === "object" && found.listing === "behind" ? SOON_MS : MINUTE_MS),
  });
  const found = query.value;
  const title = typeof found === "object" && maySee(found) ? KINDS[found.attestation.kind] : t("A record");
  return (
    <SiteFrame title={title} back="/attestations">
      <div class="column">
        <Age of={query} />
        {found === undefined ? (
          <Skeleton />
        ) : typeof found === "string" ? (
          <p class="problem">{NOT_SHOWN[found]}</p>
        ) : maySee(found) ? (
          <Shown found={found} />
        ) : (
          <p>{t("This site has found no consent to show this record. If it is by you or about you, sign in.")}</p>
        )}
      </div>
    </SiteFrame>
  );
}

const ownAddress = (): string => connectedAccount.value?.address.toLowerCase() ?? "";

const maySee = ({ isWithheld, attestation }: AttestationDetails): boolean =>
  !isWithheld || [attestation.writer, attestation.subject].includes(ownAddress());

function Shown({ found }: Props) {
  const [{ attestation, trace }, user] = [found, connectedAccount.value];
  const link = location.origin + location.pathname;
  return (
    <>
      {trace ? <Trace found={found} trace={trace} /> : <Fields found={found} />}
      <FileDrop />
      <div role="status">{dropped.value && <Verdict found={found} file={dropped.value} />}</div>
      {user && needsConsent(attestation.kind) && <PersonalActions user={user} found={found} />}
      {user && trace && attestation.subject === ownAddress() && found.depth < ATTESTATION_LIMITS.stepsInLine && (
        <Section title={t("You are named as the next writer")}>
          <StepForm user={user} previous={attestation} />
        </Section>
      )}
      <Section title={t("Link to this record")}>
        <QrCode text={link} label={t("Link to this record")} />
        <p>
          <code>{link}</code>
        </p>
      </Section>
      <Caution />
    </>
  );
}

function Fields({ found: { attestation, marks, consents, isWithheld, listing } }: Props) {
  const { kind, text, subject, expires, document } = attestation;
  const until = Math.max(...consents.map((consent) => consent.expires ?? Infinity));
  const given = Number.isFinite(until)
    ? t("Given until {time}", { time: momentText(until) })
    : t("Given until it is withdrawn");
  return (
    <>
      {text && (
        <h2>
          <bdi>{text}</bdi>
        </h2>
      )}
      <Byline attestation={attestation} marks={marks} />
      <Details
        of={{
          [t("Writer")]: <code>{attestation.writer}</code>,
          [t("About whom")]: subject && <code>{subject}</code>,
          [t("Applies from")]: kind === "notice" && momentText(appliesFrom(attestation)),
          [t("Valid until")]: expires && momentText(expires),
          [KINDS.consent]: needsConsent(kind) && (isWithheld ? noConsentText(listing) : given),
          "SHA-256": <code>{document}</code>,
        }}
      />
    </>
  );
}

function Trace({ found, trace }: Props & { readonly trace: Branch }) {
  const { attestation, attestations, listing } = found;
  return (
    <>
      <h2>
        <bdi>{attestation.lot}</bdi>
      </h2>
      <p class="muted">{rich("Begun by {writer}", { writer: <code>{attestations[0]?.writer}</code> })}</p>
      {trace.forks.length > 0 && (
        <p class="problem">
          {t(
            "This trace forks: one writer has recorded several ways for the same lot. It may have been split, or sold twice. Ask that writer.",
          )}
        </p>
      )}
      <Steps found={found} branch={trace} />
      <p class="muted">{OTHER_STEPS[listing]}</p>
    </>
  );
}

function Steps({ found, branch: { steps, forks } }: Props & { readonly branch: Branch }) {
  const last = steps.at(-1);
  return (
    <>
      <ol class="trace">
        {steps.map((step) => (
          <li key={step.uid} aria-current={step.uid === found.attestation.uid && "step"}>
            <a href={`/attestations/${step.uid}`}>
              <bdi>{step.text}</bdi>
            </a>
            <Byline attestation={step} marks={found.marks} />
            {step.document && <small class="muted">{t("File {hash}", { hash: shortHex(step.document) })} </small>}
            {step.document && step.document === dropped.value?.hash && <Badge word="active" text={t("your file")} />}
          </li>
        ))}
      </ol>
      {forks.length === 0 && (
        <p>
          {last?.subject
            ? rich("Handed to {writer}, who has not confirmed it.", { writer: <Address id={last.subject} /> })
            : t("The trace ends here.")}{" "}
          {last?.subject === ownAddress() && last.uid !== found.attestation.uid && (
            <a href={`/attestations/${last.uid}`}>{t("Write the step")}</a>
          )}
        </p>
      )}
      {forks.map((fork, at) => (
        <div class="branch" key={fork.steps[0]?.uid}>
          <h3>{t("Branch {number} of {count}", { number: at + 1, count: forks.length })}</h3>
          <Steps found={found} branch={fork} />
        </div>
      ))}
    </>
  );
}

function Verdict({
  found: { attestations, marks },
  file: { name, hash, content },
}: Props & { readonly file: HashedFile }) {
  const [match, original] = [attestations.find(({ document }) => document === hash), unsalted(content)];
  if (match === undefined)
    return (
      <p class="card problem">{t("{name} is not recorded here. It is another file, or it was changed.", { name })}</p>
    );
  return (
    <div class="card">
      {isInForce(match, marks.now) ? (
        <p class="same">{t("{name} is unchanged since this writer recorded it:", { name })}</p>
      ) : (
        <p class="problem">{t("{name} was recorded, but its record no longer holds:", { name })}</p>
      )}
      <Byline attestation={match} marks={marks} />
      {original && (
        <button onClick={() => save({ name: name.replace(SALTED_ENDING, ""), content: original })}>
          {t("Save the document inside it")}
        </button>
      )}
    </div>
  );
}
