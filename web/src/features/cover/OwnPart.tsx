import { useSignal } from "@preact/signals";
import { isStaying, refillsUntil } from "../../../../protocol/apps/cover/club";
import { hashFile } from "../attachments/hashFile";
import { AmountField, FileField, Terms } from "../../ui/fields";
import { t } from "../../ui/language";
import { amountText, exactText, momentText } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { deposit, giveNotice, join, openClaim, withdraw } from "./acts";
import { lockedOf, type Club } from "./clubs";
import type { Me } from "./parts";
import { useSpendable } from "../../account/spendable";

interface OwnProps {
  readonly club: Club;
  readonly me: Me;
}

/** Shows the connected account's membership status and balance in a club, and the actions available to it. */
export function OwnPart({ club, me, hasClaim }: OwnProps & { readonly hasClaim: boolean }) {
  const { user, status, balance } = me;
  const { token } = club;
  const text = statusText({ club, me });
  const amount = useSignal("");
  const free = balance - lockedOf(club, me);
  return (
    <>
      <p key={text}>{text}</p>
      {balance > 0n && <Terms of={{ [t("Your club balance")]: amountText(balance, token) }} />}
      {status === "invited" && <ActionForm look="primary" label={t("Join club")} action={() => join(user, club)} />}
      {isStaying(me) && <Deposit club={club} me={me} />}
      {status === "covered" && !hasClaim && <NewClaim club={club} me={me} />}
      {free > 0n && (
        <details open={free === balance}>
          <summary>{t("Withdraw unlocked funds")}</summary>
          <ActionForm label={t("Withdraw")} clears={amount} action={() => withdraw(user, club, amount.value)}>
            <AmountField label={t("Amount to withdraw")} value={amount} unit={token} held={free} />
          </ActionForm>
        </details>
      )}
      {isStaying(me) && <ActionForm label={t("Leave club")} action={() => giveNotice(user, club)} />}
    </>
  );
}

function statusText({ club: { cap, token, now }, me }: OwnProps): string {
  switch (me.status) {
    case "outside":
      return t("You are not a member. You can join if a majority of the members vote to admit you.");
    case "invited":
      return t("Your invitation expires on {time}. Anyone can invite you, so join only people you trust.", {
        time: momentText(me.invitedUntil),
      });
    case "short": {
      const amount = exactText(cap - me.balance, token);
      return now < refillsUntil(me)
        ? t("Your cover is paused. Deposit {amount} before {time}, or the 30-day waiting period starts again.", {
            amount,
            time: momentText(refillsUntil(me)),
          })
        : t(
            "Deposit at least {amount} to start your cover in 30 days. With a balance of twice the cap, you stay covered after paying for a claim.",
            { amount },
          );
    }
    case "waiting":
      return t("Your cover starts on {time}.", { time: momentText(me.coveredFrom) });
    case "covered":
      return t("You are covered.");
    case "leaving":
      return t("Your cover has ended. You can withdraw your full balance on {time}.", {
        time: momentText(me.leavesAt),
      });
  }
}

function Deposit({ club, me: { user, status } }: OwnProps) {
  const amount = useSignal("");
  const spendable = useSpendable(club.token);
  return (
    <details open={status === "short"}>
      <summary>{t("Add to your balance")}</summary>
      <ActionForm look="primary" label={t("Deposit")} clears={amount} action={() => deposit(user, club, amount.value)}>
        <AmountField label={t("Amount to add")} value={amount} unit={club.token} {...spendable} />
      </ActionForm>
    </details>
  );
}

function NewClaim({ club, me }: OwnProps) {
  const amount = useSignal("");
  const file = useSignal<File | undefined>(undefined);
  const count = club.members.filter(({ status }) => status === "covered").length - 1;
  return (
    <details>
      <summary>{t("File a claim")}</summary>
      <p class="muted">
        {t("Members who would pay: {count}. Only the file’s hash is published, so send the file to them yourself.", {
          count,
        })}
      </p>
      <ActionForm
        look="primary"
        label={t("Submit claim")}
        action={async () => openClaim(me.user, club, amount.value, file.value ? (await hashFile(file.value)).hash : "")}
      >
        <FileField label={t("Evidence of the loss")} value={file} />
        <AmountField label={t("Amount to request per member")} value={amount} unit={club.token} max={club.cap} />
      </ActionForm>
    </details>
  );
}
