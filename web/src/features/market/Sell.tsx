import { useSignal } from "@preact/signals";
import { nativeToken } from "../../chain/networkState";
import { DecimalField } from "../../ui/fields";
import { t } from "../../ui/language";
import { showSheet } from "../../ui/Sheet";
import { readAmount } from "../../ui/typedAmount";
import { ActionForm } from "../../chain/useAction";

/** Button that prompts for an item's price and passes it to `sell`. */
export function Sell({ name, sell }: { readonly name: string; readonly sell: (price: bigint) => Promise<void> }) {
  const typed = useSignal("");
  const action = async (): Promise<string> => {
    await showSheet(t("Sell {name}", { name }), (done) => (
      <ActionForm
        look="primary"
        label={t("Continue")}
        action={async () => void (readAmount(typed.value, nativeToken()) && done())}
      >
        <DecimalField label={t("Price in {symbol}", nativeToken())} value={typed} />
      </ActionForm>
    ));
    await sell(readAmount(typed.value, nativeToken()));
    return t("{name} listed for sale", { name });
  };
  return <ActionForm label={t("Sell")} action={action} />;
}
