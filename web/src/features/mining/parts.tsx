import "./pay.css";
import { useLocation } from "preact-iso/router";
import { t } from "../../ui/language";
import { Tabs } from "../../ui/parts";
import { Failure } from "../../chain/useAction";

export const PayTabs = () => <Tabs label={t("Payments")} of={{ "/pay": t("Get paid"), "/pay/mining": t("Rewards") }} />;

export const useQueryText = (): string => new URL(useLocation().url, location.origin).search;

export const DamagedLink = () => <Failure problem={t("This payment link is invalid. Ask the shop for a new one.")} />;

export const WashNote = () => (
  <p class="note">
    {t(
      "A real purchase looks the same as a payment to yourself. Such wash trades dilute your share of the day’s rewards, and cost the operator and large lockers almost nothing. Your rewards may be worth less than the commission.",
    )}
  </p>
);
