import "./pay.css";
import { useLocation } from "preact-iso/router";
import { t } from "../../ui/language";
import { Tabs } from "../../ui/parts";
import { Failure } from "../../chain/useAction";

export const PayTabs = () => <Tabs label={t("Payments")} of={{ "/pay": t("Get paid"), "/pay/mining": t("Mining") }} />;

export const useQueryText = (): string => new URL(useLocation().url, location.origin).search;

export const DamagedLink = () => <Failure problem={t("This payment link is damaged. Ask the shop for a new one.")} />;

export const WashNote = () => (
  <p class="note">
    {t(
      "Nobody can tell a purchase from a payment to oneself. Such wash trades buy the day’s tokens, and leave you fewer. They cost the operator and large lockers almost nothing. What you mine may be worth less than the commission.",
    )}
  </p>
);
