#include "config/process/file_users.h"

#include <vector>

namespace leasehold {

const ConfigNode* find_user_of_file(const ConfigTree& tree, const std::string& name) {
    std::vector<const ConfigNode*> sockets;
    for (const ConfigNode& section : tree.root.children) {
        sockets.push_back(&section);  // Control-agent is a socket itself
        if (const ConfigNode* only = section.find("control-socket")) sockets.push_back(only);
        for (const ConfigNode& socket : section.items("control-sockets"))
            sockets.push_back(&socket);
    }
    for (const ConfigNode* socket : sockets) {
        const ConfigNode* authentication = socket->find("authentication");
        if (authentication == nullptr) continue;
        for (const ConfigNode& client : authentication->items("clients")) {
            if (client.text_at("user") == name) return &client;
        }
    }
    return nullptr;
}

std::string user_of_file_refusal(const ConfigTree& tree, const std::string& name) {
    const ConfigNode* client = find_user_of_file(tree, name);
    std::string place = tree.origins.files().front();
    if (client != nullptr && client->has("password-file")) {
        place = client->text_at("password-file");
    } else if (client != nullptr) {
        place = ConfigProblems(tree.origins).place(client->origin);
    }
    return "'" + name +
           "' is a user of the configuration file, so an account of that name could never log in: "
           "choose another name. To change that user's password, edit " +
           place + " and reload the frontend.";
}

}  // namespace leasehold
