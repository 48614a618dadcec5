import { requireAddress, type Review, type Reviewer } from "./review";
import { paymentText, totalText } from "./reviewTotal";
import { showSheet } from "./Sheet";
import { amountTextUp } from "./text";
import { useArmed } from "./useArmed";
import { t } from "./language";

const ROWS = {
  effect: t("Effect"),
  pays: t("You pay"),
  moves: t("You move"),
  arrives: t("Amount received"),
  amount: t("Amount"),
  name: t("Name"),
  to: t("To"),
  when: t("When"),
  fee: t("Fee"),
  gas: t("Max gas fee"),
  total: t("Total authorized"),
} as const satisfies Omit<
  Record<keyof Review | "total", string>,
  "title" | "warning" | "surcharge" | "times" | "budget"
>;

/** Opens the confirmation sheet that is shown before every payment. */
export const review: Reviewer = (terms) =>
  showSheet(terms.title, (done) => <ReviewContent terms={terms} label={t("Confirm")} confirm={done} />);

interface ContentProps {
  readonly terms: Review;
  readonly label: string;
  readonly confirm: () => void;
}

/** Shows the details of a payment, and the button that confirms it. */
export function ReviewContent({ terms, label, confirm }: ContentProps) {
  requireAddress(terms);
  const isArmed = useArmed();
  const texts = {
    ...terms,
    pays: terms.pays && paymentText(terms.pays, terms.times),
    amount: terms.amount ?? undefined,
    gas: terms.gas && amountTextUp(terms.gas.wei, terms.gas.nativeToken),
    total: totalText(terms),
  };
  const rows = (Object.keys(ROWS) as (keyof typeof ROWS)[]).filter((row) => texts[row] !== undefined);
  return (
    <>
      <dl class="terms">
        {rows.map((row) => (
          <div key={row}>
            <dt>{ROWS[row]}</dt>
            <dd translate={row === "when"}>{texts[row]}</dd>
          </div>
        ))}
      </dl>
      {terms.warning && <p class="problem">{terms.warning}</p>}
      <button class="primary" disabled={!isArmed} onClick={confirm}>
        {label}
      </button>
    </>
  );
}
