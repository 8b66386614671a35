// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {Wallet} from "./Wallet.sol";

/// @title SizedFactory
/// @notice Deploys wallets with a chosen amount of code and storage, for tests of gas limits.
contract SizedFactory {
    address private immutable implementation = address(new Wallet(address(0)));

    /// @notice Deploys a proxy of Wallet, with at least 45 bytes of code and one slot.
    function deploy(address owner, uint256 codeBytes, uint256 slots) external returns (address) {
        return address(new SizedProxy{salt: 0}(implementation, owner, codeBytes, slots));
    }
}

/// @dev Its code is a minimal proxy (ERC-1167), padded with zeros.
contract SizedProxy {
    constructor(address implementation, address owner, uint256 codeBytes, uint256 slots) {
        bytes memory code = abi.encodePacked(hex"363d3d373d3d3d363d73", implementation, hex"5af43d82803e903d91602b57fd5bf3");
        code = bytes.concat(code, new bytes(codeBytes - code.length));
        assembly ("memory-safe") {
            for { let slot := 0 } lt(slot, slots) { slot := add(slot, 1) } { sstore(slot, owner) }
            return(add(code, 32), mload(code))
        }
    }
}
