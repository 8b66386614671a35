// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {Clones} from "@openzeppelin/contracts/proxy/Clones.sol";
import {PasskeyAccount} from "./PasskeyAccount.sol";

/// @title PasskeyFactory
/// @notice Gives each P-256 public key one account. An account need not be deployed: its
/// signatures name this factory (ERC-6492).
contract PasskeyFactory {
    address public immutable implementation = address(new PasskeyAccount());

    function accountOf(bytes32 x, bytes32 y) public view returns (address) {
        return Clones.predictDeterministicAddressWithImmutableArgs(implementation, abi.encode(x, y), 0);
    }

    /// @notice Deploys the account unless it exists. Anybody may call it.
    function create(bytes32 x, bytes32 y) external returns (address account) {
        account = accountOf(x, y);
        if (account.code.length == 0) Clones.cloneDeterministicWithImmutableArgs(implementation, abi.encode(x, y), 0);
    }
}
