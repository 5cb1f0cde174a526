#include "server/runtime/service.h"

#include <gtest/gtest.h>

#include <new>

#include "config/load.h"
#include "server/runtime/clock.h"

namespace leasehold {
namespace {

/// Writes each call into a journal that all services of a test share.
class Journaling final : public Service {
  public:
    Journaling(char name, std::string& journal) : name_(name), journal_(journal) {}
    ~Journaling() override { note("destroy"); }

    Result<Switch> prepare(const Configs&, const Configs&) override {
        if (lacks_memory) throw std::bad_alloc();
        if (fails) return fail("port in use");
        note("prepare");
        return Switch{[this] { note("apply"); }, [this] { note("undo"); }};
    }
    bool stop(Duration) override {
        note("stop");
        return !fails;
    }

    bool fails = false, lacks_memory = false;

  private:
    void note(const std::string& call) { journal_ += call + "-" + name_ + " "; }

    char name_;
    std::string& journal_;
};

class ThreeServices : public testing::Test {
  protected:
    ThreeServices() {
        services_.add_running(a_);
        services_.add(b_);
        services_.add(c_);
    }

    const Configs configs_ = parse_config("Dhcp4: {}", "test.conf").configs;
    std::string journal_;
    Journaling a_{'a', journal_}, b_{'b', journal_}, c_{'c', journal_};
    Services services_;
};

TEST_F(ThreeServices, SwitchOnlyAfterAllArePrepared) {
    EXPECT_TRUE(services_.switch_to(configs_, configs_));
    EXPECT_EQ(journal_, "prepare-a prepare-b prepare-c apply-a apply-b apply-c ");
}

TEST_F(ThreeServices, SkipOneThatAlreadyRunsWithTheFirstConfiguration) {
    EXPECT_TRUE(services_.switch_to(configs_, {}));
    EXPECT_EQ(journal_, "prepare-b prepare-c apply-b apply-c ");
}

TEST_F(ThreeServices, AreUndoneInReverseWhenOneFails) {
    c_.fails = true;
    EXPECT_EQ(services_.switch_to(configs_, configs_).error().message, "port in use");
    EXPECT_EQ(journal_, "prepare-a prepare-b undo-b undo-a ");
}

TEST_F(ThreeServices, AreUndoneWhenMemoryRunsOut) {
    b_.lacks_memory = true;
    EXPECT_NE(services_.switch_to(configs_, configs_).error().message.find("too little memory"),
              std::string::npos);
    EXPECT_EQ(journal_, "prepare-a undo-a ");
}

TEST_F(ThreeServices, AllStopInReverseEvenIfOneIsStuck) {
    EXPECT_TRUE(services_.stop(monotonic_now()));
    c_.fails = true;
    journal_.clear();
    EXPECT_FALSE(services_.stop(monotonic_now()));
    EXPECT_EQ(journal_, "stop-c stop-b stop-a ");
}

TEST(Services, DestroyThoseThatTheyOwnInReverse) {
    std::string journal;
    {
        Services services;
        services.add(std::make_unique<Journaling>('a', journal));
        services.add(std::make_unique<Journaling>('b', journal));
    }
    EXPECT_EQ(journal, "destroy-b destroy-a ");
}

}  // namespace
}  // namespace leasehold
