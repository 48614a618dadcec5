import { useSignal, useSignalEffect } from "@preact/signals";
import { CalendarButton } from "../../account/Positions";
import { hashFile } from "../attachments/hashFile";
import { PlayerName, playerText } from "../../account/PlayerName";
import { AmountField, FileField, Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { Row } from "../../ui/parts";
import { amountText, isSameAddress, momentText } from "../../ui/text";
import { ActionForm, Failure } from "../../chain/useAction";
import { settle, shortRoomText, vote } from "./acts";
import type { OpenClaim } from "./clubs";
import type { ClubProps } from "./parts";

type ClaimProps = ClubProps & { readonly claim: OpenClaim };

/** An open claim, with the form to vote on it or to settle it. */
export function ClaimCard(props: ClaimProps) {
  const { club, me, claim } = props;
  const amount = useSignal("");
  const { id, claimant, asked, award, isVoting } = claim;
  const own = claim.payers.find(({ address }) => isSameAddress(me?.address, address));
  const title = t("Claim {id} by {claimant}", { id, claimant: playerText(claimant) });
  const isCut = award > club.room;
  return (
    <section class="panel" aria-label={title}>
      <h2>{title}</h2>
      <Terms
        of={{
          [t("Requested per member")]: amountText(asked, club.token),
          [t("Approved by the majority")]: amountText(award, club.token),
          ...(own?.vote !== undefined && { [t("Your vote per member")]: amountText(own.vote, club.token) }),
          [isVoting ? t("Voting ends") : t("Settle before")]: momentText(isVoting ? claim.endsAt : claim.expiresAt),
        }}
      />
      {isCut && <p>{shortRoomText(club)}</p>}
      {me && own && isVoting && (
        <ActionForm
          look="primary"
          label={t("Submit vote")}
          clears={amount}
          action={() => vote(me.user, club, claim, amount.value)}
        >
          <AmountField label={t("Amount per member (0 to reject)")} value={amount} unit={club.token} max={asked} />
        </ActionForm>
      )}
      {me && !isVoting && (!isCut || me.claimId === id) && (
        <ActionForm look="primary" label={t("Settle claim")} action={() => settle(me.user, club, claim)} />
      )}
      {isVoting && (own || me?.claimId === id) && (
        <CalendarButton
          name="club"
          id={`club-${club.id}-${claim.endsAt}`}
          text={t("Settle claim")}
          times={{ from: club.now, until: claim.endsAt }}
          label={t("Remind me: {text}", { text: t("Settle claim") })}
        />
      )}
      <Evidence {...props} />
    </section>
  );
}

function Evidence({ club, claim }: ClaimProps) {
  const file = useSignal<File | undefined>(undefined);
  const hash = useSignal("");
  const problem = useSignal<string | undefined>(undefined);
  useSignalEffect(() => {
    const chosen = file.value;
    hash.value = "";
    problem.value = undefined;
    if (chosen === undefined) return;
    hashFile(chosen).then(
      (hashed) => {
        if (chosen === file.value) hash.value = hashed.hash;
      },
      (error: Error) => {
        problem.value = error.message;
      },
    );
  });
  const isSame = hash.value === claim.document;
  return (
    <details>
      <summary>{t("Evidence and votes")}</summary>
      <FileField label={t("Check the file that the claimant sent you")} value={file} />
      <Failure problem={problem.value} />
      {hash.value && (
        <p key={hash.value} role="status" class={isSame ? undefined : "problem"}>
          {isSame ? t("This file matches the claim’s evidence.") : t("This file does not match the claim’s evidence.")}
        </p>
      )}
      <ul class="rows">
        {claim.payers.map(({ address, vote: named }) => (
          <Row key={`${address} ${named}`} title={<PlayerName address={address} />}>
            {named === undefined ? <small>{t("No vote (counts as 0)")}</small> : amountText(named, club.token)}
          </Row>
        ))}
      </ul>
    </details>
  );
}
