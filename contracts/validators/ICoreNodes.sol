// SPDX-License-Identifier: MIT
pragma solidity 0.8.30;

/// @title The registry's interface to the staked nodes
/// @notice A core node's principal, 100 BNB on BSC, is the deposit that its owner's signatures put at stake. Implemented by
/// `NodeStaking`.
interface ICoreNodes {
    /// @notice Binds `operator`'s open core node `position` as its deposit. Only the registry may call. Reverts unless
    /// it is a core node that `operator` owns, neither slashed nor bound.
    function bind(address operator, uint256 position) external;

    /// @notice Starts the 15 days after which a bound principal can be withdrawn. Only the registry may call.
    function unbind(address operator) external;

    /// @notice Takes the whole principal of `operator`'s node, bound or unbound, unless it was withdrawn. Only the
    /// registry may call; reverts if there is no principal left.
    function slash(address operator) external returns (uint256 amount);

    /// @notice The position that is or was last bound for `operator`, also after a renewal or `unbind`; 0 if there was
    /// none. Also the Unix seconds from which it is free; the largest uint64 while it is bound.
    function depositOf(address operator) external view returns (uint256 position, uint64 bondedUntil);

    /// @notice Wei held for `position`; 0 once it is paid out or slashed.
    function principalOf(uint256 position) external view returns (uint256);

    /// @notice True for a configured genesis operator, whose key can be in the first set.
    function isGenesisOperator(address account) external view returns (bool);
}
