// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {Validator} from "./Validator.sol";

/// @title LargeValidator
/// @notice Repeats the check of an account that the Validator could not deploy. EIP-8037 raises
/// the price of code from 200 to 1,530 gas a byte, so the Validator's limit no longer covers a
/// large wallet. On chains with that price, and only there, the factory gets 7.75 times as much.
///
/// It is never deployed either, and has the Validator's arguments and result. The gas in the
/// result leaves out the surcharge on the account's code, which is no work for the node.
contract LargeValidator {
    /// @notice The Validator's gas limit of the factory.
    uint256 private constant DEPLOY_GAS = 4_000_000;
    /// @notice Pays under EIP-8037 for whatever DEPLOY_GAS paid for before.
    uint256 private constant LARGE_DEPLOY_GAS = 31_000_000;
    /// @notice Kept for the Validator: its creation, and the account's check.
    uint256 private constant RESERVED_GAS = 1_500_000;
    /// @dev An empty contract costs 32,000 gas, and 195,600 under EIP-8037.
    uint256 private constant CREATE_THRESHOLD = 100_000;
    uint256 private constant SURCHARGE_PER_BYTE = 1_530 - 200;

    uint256 private constant NO_CODE = 2;

    error TooLittleGas();

    constructor(address account, bytes32 hash, bytes memory signature, address factory, bytes memory deployment) {
        bool stateIsExpensive = _stateIsExpensive();
        uint256 before = gasleft();
        uint256 surcharge;
        if (account.code.length == 0) {
            _deploy(account, factory, deployment, stateIsExpensive ? LARGE_DEPLOY_GAS : DEPLOY_GAS);
            if (stateIsExpensive) surcharge = account.code.length * SURCHARGE_PER_BYTE;
        }
        uint256 answer = NO_CODE;
        if (account.code.length > 0) {
            answer = uint8(address(new Validator(account, hash, signature, address(0), "")).code[0]);
        }
        uint256 spent = before - gasleft();
        if (spent > surcharge) spent -= surcharge;
        assembly ("memory-safe") {
            mstore(0, or(shl(248, answer), shl(216, and(spent, 0xffffffff))))
            return(0, 5)
        }
    }

    /// @dev Measures the price of a new account. A node may pay for state from a reservoir that
    /// gasleft does not show. The factory then draws on that too, so DEPLOY_GAS is the right limit.
    function _stateIsExpensive() private returns (bool) {
        uint256 before = gasleft();
        assembly ("memory-safe") {
            pop(create(0, 0, 0))
        }
        return before - gasleft() > CREATE_THRESHOLD;
    }

    /// @dev Calls the factory. If the node allows less than the limit, only success is an answer.
    function _deploy(address account, address factory, bytes memory deployment, uint256 limit) private {
        uint256 available = gasleft() - gasleft() / 64; // EIP-150
        if (available < RESERVED_GAS) revert TooLittleGas();
        available -= RESERVED_GAS;
        uint256 given = available < limit ? available : limit;
        assembly ("memory-safe") {
            pop(call(given, factory, 0, add(deployment, 32), mload(deployment), 0, 0))
        }
        if (account.code.length == 0 && given < limit) revert TooLittleGas();
    }
}
