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

/**
 * The notice shown below a trace, depending on how complete the indexer's list of steps is. An indexer can omit steps,
 * so even a list reported as complete is not verified.
 */
const OTHER_STEPS = {
  whole: t(
    "Later steps and forks are reported by this site’s indexer. To be sure that none are missing, check another site too.",
  ),
  cut: t("This lot has more than 100 steps. Later ones are shown only if they lead to this one."),
  behind: t("This site’s indexer is still syncing, so later steps and forks may be missing."),
};

const NOT_SHOWN = {
  unknown: t("No valid attestation with this ID exists on-chain. Check the link."),
  stray: t(
    "Do not rely on this attestation. Its attester was not authorized by the previous step, or it does not match that step.",
  ),
};

/** Shows one EAS attestation as read from the chain, with its supply chain trace or its consent status. */
export function AttestationView({ site, uid }: { readonly site: Site; readonly uid: string }) {
  const query = useCachedQuery(`record ${uid}`, () => readAttestation(site, uid), {
    topics: ["indexer", uid],
    everyMs: (found) => (typeof found === "object" && found.listing === "behind" ? SOON_MS : MINUTE_MS),
  });
  const found = query.value;
  const title = typeof found === "object" && maySee(found) ? KINDS[found.attestation.kind] : t("Attestation");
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
          <p>
            {t(
              "This attestation is hidden because this site found no consent to show it. If you are its attester or subject, sign in.",
            )}
          </p>
        )}
      </div>
    </SiteFrame>
  );
}

const ownAddress = (): string => connectedAccount.value?.address.toLowerCase() ?? "";

const maySee = ({ isWithheld, attestation }: AttestationDetails): boolean =>
  !isWithheld || [attestation.writer, attestation.subject].includes(ownAddress());

function Shown({ found }: Props) {
  const { attestation, trace } = found;
  const user = connectedAccount.value;
  const link = location.origin + location.pathname;
  return (
    <>
      {trace ? <Trace found={found} trace={trace} /> : <Fields found={found} />}
      <FileDrop />
      <div role="status">{dropped.value && <Verdict found={found} file={dropped.value} />}</div>
      {user && needsConsent(attestation.kind) && <PersonalActions user={user} found={found} />}
      {user && trace && attestation.subject === ownAddress() && found.depth < ATTESTATION_LIMITS.stepsInLine && (
        <Section title={t("You are the next attester")}>
          <StepForm user={user} previous={attestation} />
        </Section>
      )}
      <Section title={t("Link to this attestation")}>
        <QrCode text={link} label={t("Link to this attestation")} />
        <p>
          <code>{link}</code>
        </p>
      </Section>
      <Caution />
    </>
  );
}

interface ListingTextProps {
  readonly listing: AttestationDetails["listing"];
  readonly textOf: (listing: AttestationDetails["listing"]) => string;
}

/**
 * Shows a text that depends on how complete the indexer's list is. It takes the room of the longest text, so that
 * nothing moves when the indexer finishes syncing.
 */
function ListingText({ listing, textOf }: ListingTextProps) {
  const texts = new Set([textOf("whole"), textOf("cut"), textOf("behind")]);
  return (
    <span class="listing">
      {[...texts].map((text) => (
        <span key={text} aria-hidden={text !== textOf(listing)}>
          {text}
        </span>
      ))}
    </span>
  );
}

function Fields({ found: { attestation, marks, consents, isWithheld, listing } }: Props) {
  const { kind, text, subject, expires, document } = attestation;
  const until = Math.max(...consents.map((consent) => consent.expires ?? Infinity));
  const given = Number.isFinite(until)
    ? t("Granted until {time}", { time: momentText(until) })
    : t("Granted until revoked");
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
          [t("Attester")]: <code>{attestation.writer}</code>,
          [t("Subject")]: subject && <code>{subject}</code>,
          [t("Effective from")]: kind === "notice" && momentText(appliesFrom(attestation)),
          [t("Valid until")]: expires && momentText(expires),
          [KINDS.consent]:
            needsConsent(kind) && (isWithheld ? <ListingText listing={listing} textOf={noConsentText} /> : given),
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
      <p class="muted">{rich("Started by {writer}", { writer: <code>{attestations[0]?.writer}</code> })}</p>
      {trace.forks.length > 0 && (
        <p class="problem">
          {t(
            "This trace has a fork: one attester recorded more than one next step for the same lot. The lot may have been split or sold twice. Ask that attester.",
          )}
        </p>
      )}
      <Steps found={found} branch={trace} />
      <p class="muted">
        <ListingText listing={listing} textOf={(each) => OTHER_STEPS[each]} />
      </p>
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
            ? rich("Handed to {writer}, who has not confirmed it yet.", { writer: <Address id={last.subject} /> })
            : t("The trace ends here.")}{" "}
          {last?.subject === ownAddress() && last.uid !== found.attestation.uid && (
            <a href={`/attestations/${last.uid}`}>{t("Add step")}</a>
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
  const match = attestations.find(({ document }) => document === hash);
  const original = unsalted(content);
  if (match === undefined) {
    return (
      <p class="card problem">
        {t("{name} does not match this attestation. It is a different file, or it was modified.", { name })}
      </p>
    );
  }
  return (
    <div class="card">
      {isInForce(match, marks.now) ? (
        <p class="same">{t("{name} is unchanged since this attestation:", { name })}</p>
      ) : (
        <p class="problem">{t("{name} matches an attestation that is no longer valid:", { name })}</p>
      )}
      <Byline attestation={match} marks={marks} />
      {original && (
        <button onClick={() => save({ name: name.replace(SALTED_ENDING, ""), content: original })}>
          {t("Save original document")}
        </button>
      )}
    </div>
  );
}
