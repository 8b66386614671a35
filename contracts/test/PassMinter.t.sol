// SPDX-License-Identifier: Apache-2.0
pragma solidity ^0.8.24;

import {IAccessControl} from "@openzeppelin/contracts/access/IAccessControl.sol";
import {AccessPass} from "../src/AccessPass.sol";
import {IBatchMintable, PassMinter} from "../src/PassMinter.sol";
import {vm} from "./Vm.sol";

contract PassMinterTest {
    bytes32 constant MINTER = keccak256("MINTER_ROLE");
    bytes32 constant ADMIN = 0;
    address constant newKey = address(0x2EE);

    AccessPass pass;
    PassMinter minter;

    // This contract is the paying key.
    function setUp() public {
        pass = new AccessPass("Pass", "PASS", address(this));
        minter = new PassMinter();
        pass.grantRole(MINTER, address(minter));
    }

    /// @dev Pass n goes to address n. Those with even numbers expire.
    function batch(uint160 count) private pure returns (PassMinter.Minting[] memory all) {
        all = new PassMinter.Minting[](count);
        for (uint160 n = 1; n <= count; n++) {
            all[n - 1] = PassMinter.Minting(address(n), n, n % 2 == 0 ? 1_900_000_000 : 0);
        }
    }

    function expectRefusal(address caller, AccessPass collection) private {
        vm.prank(caller);
        vm.expectRevert(abi.encodeWithSelector(PassMinter.NotMinter.selector, caller));
        minter.mintAll(IBatchMintable(address(collection)), batch(1));
    }

    function testMintsEachPassWithItsExpiry() public {
        bool[] memory minted = minter.mintAll(IBatchMintable(address(pass)), batch(20));
        for (uint160 n = 1; n <= 20; n++) {
            require(minted[n - 1] && pass.ownerOf(n) == address(n), "owner");
            require(pass.expiresAt(n) == (n % 2 == 0 ? 1_900_000_000 : 0), "expiry");
        }
    }

    function testBadRecipientsHoldUpNobody() public {
        pass.mint(newKey, 2);
        PassMinter.Minting[] memory all = batch(6);
        all[2].to = address(0);
        all[3].to = address(minter); // a contract that knows nothing of tokens
        all[4].tokenId = 1;
        bool[] memory minted = minter.mintAll(IBatchMintable(address(pass)), all);
        require(minted[0] && !minted[1] && !minted[2] && minted[3] && !minted[4] && minted[5], "results");
        require(pass.ownerOf(1) == address(1) && pass.ownerOf(6) == address(6), "the others");
        require(pass.ownerOf(2) == newKey && pass.expiresAt(2) == 0, "the existing pass");
    }

    function testFuzzNobodyButThePayingKeyMints(address caller) public {
        vm.assume(caller != address(this) && caller != address(minter));
        expectRefusal(caller, pass);
    }

    function testAnAdminOrTheKeyOfAnotherCollectionDoesNotMint() public {
        pass.grantRole(ADMIN, newKey);
        AccessPass other = new AccessPass("Other", "O", newKey);
        vm.prank(newKey);
        other.grantRole(MINTER, address(minter));
        expectRefusal(newKey, pass);
        expectRefusal(address(this), other);
    }

    function testAfterAChangeOfKeyOnlyTheNewOneMints() public {
        pass.grantRole(ADMIN, newKey);
        pass.grantRole(MINTER, newKey);
        vm.prank(newKey);
        pass.revokeRole(MINTER, address(this));
        expectRefusal(address(this), pass);
        vm.prank(newKey);
        minter.mintAll(IBatchMintable(address(pass)), batch(1));
        require(pass.ownerOf(1) == address(1), "owner");
    }

    function testRevertsAsAWholeWithoutItsOwnRole() public {
        pass.revokeRole(MINTER, address(minter));
        vm.expectPartialRevert(IAccessControl.AccessControlUnauthorizedAccount.selector);
        minter.mintAll(IBatchMintable(address(pass)), batch(2));
    }

    function testFuzzTooLittleGasSkipsNoPass(uint24 gas) public {
        try minter.mintAll{gas: gas % 400_000}(IBatchMintable(address(pass)), batch(4)) {
            for (uint160 n = 1; n <= 4; n++) {
                require(pass.balanceOf(address(n)) == 1, "skipped");
            }
        } catch {
            require(pass.balanceOf(address(1)) == 0, "half done");
        }
    }
}
