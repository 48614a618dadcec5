import { useSignal } from "@preact/signals";
import type { IndexedEvent, Page } from "../../../../protocol/api/indexerApi";
import { msUntilFirst } from "../../chain/deadlines";
import { askLists } from "../../chain/events";
import { connectedAccount } from "../../account/connectedAccount";
import { DeadlineSwitch } from "../../account/DeadlineSwitch";
import { SignInButton, SiteFrame } from "../../account/AccountFrame";
import { currentSite } from "../../chain/currentSite";
import type { Site } from "../../chain/site";
import { sentenceOf } from "../explorer/sentence";
import { playerText } from "../../account/PlayerName";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { MINUTE_MS, useCachedQuery } from "../../chain/queries";
import { SelectField, Terms } from "../../ui/fields";
import { t, withoutGaps } from "../../ui/language";
import { ListState, Pager } from "../../ui/lists";
import { Age, Pending, Row, Section } from "../../ui/parts";
import { amountText, exactText, isSameAddress, momentText } from "../../ui/text";
import { riskOf, tokenWarning } from "./acts";
import { ClaimCard } from "./ClaimCard";
import { deadlinesOf, lockedOf, readClaims, readClub, readPerson } from "./clubs";
import { Members } from "./Members";
import { OwnPart } from "./OwnPart";
import type { ClubProps } from "./parts";

export function ClubPage({ id }: { readonly id: string }) {
  if (!/^[1-9]\d{0,15}$/.test(id)) return <NoSuchPage />;
  return (
    <SiteFrame title={t("Club {id}", { id })} back="/cover">
      {currentSite.value && <Shown site={currentSite.value} id={BigInt(id)} />}
    </SiteFrame>
  );
}

function Shown({ site, id }: { readonly site: Site; readonly id: bigint }) {
  const user = connectedAccount.value;
  const key = `club ${id} ${user?.address}`;
  const read = async () => {
    const club = await readClub(site, id);
    if (club === null) return null;
    const [claims, person] = await Promise.all([readClaims(site, club), user && readPerson(site, club, user.address)]);
    return { club, claims, person };
  };
  const result = useCachedQuery(key, read, {
    topics: ["indexer", user?.address],
    everyMs: (value) => Math.min(MINUTE_MS, msUntilFirst(value ? deadlinesOf(value.club, value.claims) : [])),
  });
  if (result.value === undefined) return <Pending of={result} />;
  if (result.value === null) return <p>{t("This club does not exist on this network.")}</p>;
  const { club, claims, person } = result.value;
  const me = user && person && { ...person, user };
  const { warning } = tokenWarning(site, club);
  const props = { site, club, me };
  return (
    <div class="column cover" key={key}>
      <Age of={result} />
      {warning && <p class="problem">{warning}</p>}
      {claims.map((claim) => (
        <ClaimCard key={`${claim.id}`} {...props} claim={claim} />
      ))}
      <div class="panel">
        <h2>
          <bdi>{club.name || t("Club {id}", { id })}</bdi>
        </h2>
        {me ? (
          <OwnPart club={club} me={me} hasClaim={claims.some((claim) => claim.id === me.claimId)} />
        ) : (
          <SignInButton />
        )}
      </div>
      {me && club.now < me.leavesAt && <DeadlineSwitch user={me.user} />}
      <Risk {...props} />
      <Members {...props} />
      <History {...props} />
    </div>
  );
}

const Risk = ({ club, me }: ClubProps) => (
  <Section title={t("Your maximum loss")}>
    <p>{riskOf(club)}</p>
    <Terms
      of={{
        ...(me && { [t("At risk if you leave now")]: exactText(lockedOf(club, me), club.token) }),
        [t("Remaining cap per member")]: amountText(club.room, club.token),
      }}
    />
    <p class="muted">
      {t(
        "Check this page every week. While you are a member, a dishonest majority can take your whole balance over time, or reject a valid claim. The cap does not protect you from the token’s issuer.",
      )}
    </p>
  </Section>
);

function History({ site, club, me }: ClubProps) {
  const kind = useSignal("clubmoney");
  const pages = { money: useSignal(""), all: useSignal("") };
  const before = kind.value === "club" ? pages.all : pages.money;
  const query = `subject=${kind.value}:${club.id}${before.value}`;
  const result = useCachedQuery(query, () => askLists<Page<IndexedEvent>>(site, `/api/events?${query}`), {
    topics: ["indexer", me?.address],
    everyMs: () => MINUTE_MS,
  });
  const who = (address: string): string => (isSameAddress(me?.address, address) ? t("you") : playerText(address));
  return (
    <Section title={t("Club activity")}>
      <SelectField
        label={t("Activity type")}
        value={kind}
        options={[
          ["clubmoney", t("Payments only")],
          ["club", t("Payments, claims, votes and members")],
        ]}
      />
      <ListState of={result} />
      <ul class="rows books">
        {result.value?.rows.map((event) => (
          <Row
            key={event.key}
            title={
              <a href={`/explorer/transactions/${event.transaction}`}>
                {withoutGaps(sentenceOf(event, who, () => club.token).join(""))}
              </a>
            }
            detail={momentText(event.time)}
          />
        ))}
      </ul>
      <Pager before={before} next={result.value?.next} />
    </Section>
  );
}
