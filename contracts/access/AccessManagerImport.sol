// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

// This import makes the build compile OpenZeppelin's `AccessManager`, which is deployed unmodified.
// solhint-disable-next-line no-unused-import
import {AccessManager} from "@openzeppelin/contracts/access/manager/AccessManager.sol";
